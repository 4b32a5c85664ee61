package io.gavel.trading.binance;

import io.gavel.http.ApiException;
import io.gavel.trading.http.Errors;

import java.util.Map;

import static io.gavel.trading.binance.Wire.object;
import static io.gavel.trading.binance.Wire.with;

/** An error in Binance's terms. Clients tell errors apart by the code, and some by the exact message. */
record Refusal(int status, int code, String message, Object data)
{
    private static final String OWN = "BINANCE";

    /** An error that only this dialect has. */
    private static final class Thrown extends ApiException
    {
        private static final long serialVersionUID = 1L;
        private final transient Refusal refusal;

        Thrown(final Refusal refusal)
        {
            super(refusal.status, OWN, refusal.message);
            this.refusal = refusal;
        }
    }

    Refusal(final int status, final int code, final String message)
    {
        this(status, code, message, null);
    }

    /** A bad request, to be thrown. */
    static ApiException error(final int code, final String message)
    {
        return new Refusal(400, code, message).exception();
    }

    /**
     * A command that may have been executed gets the one answer that all clients take for "unknown": ccxt looks at the
     * code, Hummingbot at the status and the first sentence.
     */
    static Refusal ofCommand(final Throwable failure)
    {
        final ApiException error = Errors.of(failure);
        return OWN.equals(error.code()) || !Errors.leavesOpen(error) ? of(error) : new Refusal(503, -1007,
            "Unknown error, please check your request or try again later. Execution status unknown: " +
            error.getMessage());
    }

    /** Withdrawals have codes of their own. */
    static Refusal ofWithdrawal(final Throwable failure)
    {
        final ApiException error = Errors.of(failure);
        final int code = switch (error.code())
        {
            case "NO_WITHDRAWAL_RIGHT" -> -1002;
            case "FUNDING_NOT_OFFERED", "UNSUPPORTED_VERSION" -> -4019;
            case "BELOW_MINIMUM" -> -4022;
            case "WITHDRAWAL_DAY_LIMIT" -> -4023;
            case "INSUFFICIENT_BALANCE", "TRADER_IN_DEBT" -> -4026;
            case "UNKNOWN_DESTINATION" -> -4035;
            case "DESTINATION_TOO_NEW" -> -4036;
            case "REQUEST_KEY_REUSED" -> -4001;
            default -> 422 == error.httpStatus() ? -4015 : 0;
        };
        // ccxt knows these codes only from Binance's own hosts. It knows the usual message of a low balance from any.
        return 0 == code ? ofCommand(error) : new Refusal(400, code, of(error).message());
    }

    static Refusal of(final Throwable failure)
    {
        final ApiException error = Errors.of(failure);
        final String detail = error.getMessage();
        return switch (error.code())
        {
            case OWN -> ((Thrown)error).refusal;
            case "UNKNOWN_KEY", "KEY_EXPIRED", "ADDRESS_NOT_ALLOWED", "NOT_PERMITTED" ->
                new Refusal(401, -2015, "Invalid API-key, IP, or permissions for action: " + detail);
            case "WRONG_SIGNATURE" -> new Refusal(400, -1022, "Signature for this request is not valid.");
            case "REPLAYED" -> new Refusal(400, -1021, detail);
            case "DEADLINE_PASSED" ->
                new Refusal(400, -1021, "Timestamp for this request is outside of the recvWindow.");
            case "STOP_WOULD_TRIGGER" -> new Refusal(400, -2010, "Stop price would trigger immediately.");
            case "UNKNOWN_SYMBOL", "UNKNOWN_INSTRUMENT" -> new Refusal(400, -1121, "Invalid symbol.");
            case "UNKNOWN_ASSET" -> new Refusal(400, -4018, "We don't have this asset.");
            case "UNKNOWN_ORDER" -> new Refusal(400, -2011, "Unknown order sent.");
            case "DUPLICATE_CL_ORD_ID" ->
                new Refusal(400, -2010, "Duplicate order sent.", Errors.mayRepeatOrder(error) ? detail : null);
            case "INSUFFICIENT_BALANCE", "TRADER_IN_DEBT" ->
                new Refusal(400, -2010, "Account has insufficient balance for requested action.");
            case "POST_ONLY_WOULD_TRADE" -> new Refusal(400, -2010, "Order would immediately match and take.");
            case "MARKET_CLOSED", "INSTRUMENT_HALTED", "MARKET_KILLED", "INSTRUMENT_DELISTED" ->
                new Refusal(400, -1013, "Market is closed.");
            case "PRICE_OUTSIDE_COLLAR" -> new Refusal(400, -1013, "Filter failure: PERCENT_PRICE");
            case "RATE_EXCEEDED", "THROTTLED" -> new Refusal(429, -1015, detail);
            default -> switch (error.httpStatus())
            {
                case 400, 413 -> new Refusal(error.httpStatus(), -1100, detail);
                case 404, 405 -> new Refusal(error.httpStatus(), -1020, detail);
                case 409, 422 -> new Refusal(400, -2010, detail);
                case 429 -> new Refusal(429, -1003, detail);
                case 503 -> new Refusal(503, -1001, detail);
                case 504 -> new Refusal(504, -1007, detail);
                default -> new Refusal(error.httpStatus(), -1000, detail);
            };
        };
    }

    ApiException exception()
    {
        return new Thrown(this);
    }

    Map<String, Object> json()
    {
        final Map<String, Object> json = object("code", code, "msg", message);
        return null == data ? json : with(json, "data", data);
    }
}
