package io.gavel.trading.alpaca;

import io.gavel.http.ApiException;
import io.gavel.trading.http.Errors;
import io.gavel.trading.http.TradingJson;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** How Alpaca writes numbers, times, names and errors. */
final class AlpacaJson
{
    private static final int QUOTIENT_DECIMALS = 12;

    private AlpacaJson()
    {
    }

    static ObjectNode object()
    {
        return TradingJson.MAPPER.createObjectNode();
    }

    static String decimal(final BigDecimal value)
    {
        return null == value ? null : value.stripTrailingZeros().toPlainString();
    }

    /** Null where the divisor is 0. */
    static String quotient(final BigDecimal dividend, final BigDecimal divisor)
    {
        return 0 == divisor.signum() ? null :
            decimal(dividend.divide(divisor, QUOTIENT_DECIMALS, RoundingMode.HALF_EVEN));
    }

    static String time(final long timeNs)
    {
        return Instant.ofEpochSecond(0, timeNs).toString();
    }

    static String name(final Enum<?> value)
    {
        return value.name().toLowerCase(Locale.ROOT);
    }

    static ApiException notFound(final String message)
    {
        return new ApiException(404, "NOT_FOUND", message);
    }

    static ApiException unprocessable(final String message)
    {
        return new ApiException(422, "UNPROCESSABLE", message);
    }

    /** A command that may have been executed gets 500. Alpaca's clients send one again after 429 or 504. */
    static ApiException ofCommand(final ApiException error)
    {
        return !Errors.leavesOpen(error) ? error : new ApiException(500, error.code(),
            Errors.isUnsent(error) ? error.getMessage() :
            "the outcome is unknown: look the order up by its client_order_id before you send it again" +
            (Errors.isOutage(error) ? " (" + error.getMessage() + ")" : ""));
    }

    static int status(final ApiException error)
    {
        return switch (error.code())
        {
            case "INSUFFICIENT_BALANCE", "ACCOUNT_NOT_VERIFIED", "ACCOUNT_KILLED", "PARTICIPANT_KILLED" -> 403;
            case "UNKNOWN_ORDER", "UNKNOWN_SYMBOL" -> 422;
            case "MALFORMED_JSON" -> 400;
            default -> 400 == error.httpStatus() || 409 == error.httpStatus() ? 422 : error.httpStatus();
        };
    }

    /** Bots tell errors apart by Alpaca's codes and by a few of its texts; {@code reason} is the venue's own code. */
    static ObjectNode error(final ApiException error)
    {
        final boolean isInvalid = List.of("INVALID_PARAMETER", "DUPLICATE_CL_ORD_ID").contains(error.code());
        final String message = switch (error.code())
        {
            case "INSUFFICIENT_BALANCE" -> "insufficient buying power, or insufficient qty available for order";
            case "DUPLICATE_CL_ORD_ID" ->
                "client_order_id must be unique" + (Errors.mayRepeatOrder(error) ? ": " + error.getMessage() : "");
            case "WRONG_SIGNATURE" -> "the secret is not that of this key";
            case "UNKNOWN_ORDER" -> "order is not open";
            case "STOP_WOULD_TRIGGER" -> "stop price must be less than current price to sell, and greater to buy";
            default -> error.getMessage();
        };
        return object().put("code", isInvalid ? 40010001 : status(error) * 100_000 + 10_000)
            .put("message", message).put("reason", error.code());
    }
}
