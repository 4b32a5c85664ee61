package io.gavel.trading.http;

import io.gavel.client.BackPressureException;
import io.gavel.client.ClientClosedException;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.FencedException;
import io.gavel.client.GavelException;
import io.gavel.client.OutOfReachException;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.UnknownSymbolException;
import io.gavel.client.VersionMismatchException;
import io.gavel.database.DatabaseException;
import io.gavel.http.ApiException;
import io.gavel.schema.RejectReason;
import io.gavel.trading.groups.NotServedException;
import io.gavel.trading.records.RecordsBehindException;
import io.gavel.trading.records.VenueRestoredException;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.Trading;
import io.javalin.http.HttpResponseException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.JsonNodeException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** What a client is told where a request fails. */
public final class Errors
{
    /** The code by which a stream says that a restore may have lost what it has told. */
    public static final String VENUE_RESTORED = "VENUE_RESTORED";

    private static final System.Logger LOGGER = System.getLogger(Errors.class.getName());

    /** Its message says which part of the venue is out of reach. */
    private static final class Outage extends ApiException
    {
        private static final long serialVersionUID = 1L;

        private final boolean isUnsent;

        Outage(final int httpStatus, final String code, final String message, final boolean isUnsent)
        {
            super(httpStatus, code, message);
            this.isUnsent = isUnsent;
        }
    }

    private Errors()
    {
    }

    /** Its code is a reason of the venue, or one of the gateway. A failure that nobody expects is logged. */
    public static ApiException of(final Throwable failure)
    {
        if ((failure instanceof CompletionException || failure instanceof UncheckedIOException) &&
            failure.getCause() != null)
        {
            return of(failure.getCause());
        }
        if (failure instanceof ApiException e)
        {
            return e;
        }
        if (failure instanceof HttpResponseException e)
        {
            return ofHttp(e);
        }
        // A node of an unexpected type is a fault of our own code: clients' nodes are read with a default.
        if (failure instanceof JacksonException e && !(e instanceof JsonNodeException))
        {
            return ofJson(e);
        }
        if (failure instanceof CommandRejectedException e)
        {
            final ApiException usual = rejected(e.reason());
            final boolean saysMore = e.reason() == RejectReason.PARTIES_REQUIRED ||
                Trading.FIRST_ANSWER_NOT_KEPT.equals(e.getMessage()) ||
                String.valueOf(e.getMessage()).startsWith(Lookups.ORDER_NOT_KEPT);
            return saysMore ?
                new ApiException(usual.httpStatus(), usual.code(), e.getMessage() + advice(e.reason())) : usual;
        }
        if (failure instanceof QueryRejectedException e)
        {
            return rejected(e.reason());
        }
        if (failure instanceof UnknownSymbolException e)
        {
            return new ApiException(404, "UNKNOWN_SYMBOL", "no instrument '" + e.symbol() + "' is traded here");
        }
        if (failure instanceof VersionMismatchException)
        {
            return new ApiException(422, "UNSUPPORTED_VERSION", failure.getMessage());
        }
        if (failure instanceof NotServedException)
        {
            return new ApiException(421, NotServedException.CODE, failure.getMessage());
        }
        if (failure instanceof VenueRestoredException)
        {
            return new ApiException(409, VENUE_RESTORED, failure.getMessage());
        }
        if (failure instanceof IllegalArgumentException)
        {
            return ApiException.invalidParameter(failure.getMessage());
        }
        return ofVenue(failure);
    }

    /** The same for a request that changes nothing. It has the same status and code, and no advice about commands. */
    static ApiException ofRead(final Throwable failure)
    {
        final ApiException error = of(failure);
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return error.httpStatus() != 504 ? error : new ApiException(504, error.code(),
            (cause instanceof RecordsBehindException behind ?
            behind.stall().map(Throwable::getMessage).orElse("this gateway's records are behind the venue") :
            "the venue does not answer this gateway") + ": ask again, or ask another gateway");
    }

    private static ApiException ofVenue(final Throwable failure)
    {
        if (failure instanceof OutOfReachException e)
        {
            return e.mayBeDone() ? new Outage(504, "NO_ANSWER_YET", e.getMessage(), false) :
                new Outage(503, RejectReason.SHARD_NOT_READY.name(), e.getMessage(), e.isUnsent())
                .withHeader("Retry-After", 1);
        }
        if (failure instanceof RecordsBehindException e && e.stall().isPresent())
        {
            return new Outage(504, "NO_ANSWER_YET",
                e.stall().get().getMessage() + ". A command may be done all the same: ask another gateway", false);
        }
        if (failure instanceof BackPressureException)
        {
            return unavailable("OVERLOADED", "too many requests are waiting: send it again");
        }
        if (failure instanceof ClientClosedException || failure instanceof FencedException)
        {
            return unavailable("CLOSING", "this gateway has ended: another one knows what became of the request");
        }
        if (failure instanceof TimeoutException || failure instanceof RecordsBehindException)
        {
            return new ApiException(504, "NO_ANSWER_YET", "no answer in time, and a command may still be done: ask " +
                "for an order by your id of it, or send the same request again");
        }
        if (failure instanceof DatabaseException || failure instanceof SQLException ||
            failure instanceof RejectedExecutionException)
        {
            return unavailable("NOT_READY", "the records can't be read now, though a command may be done: ask again");
        }
        if (failure instanceof GavelException)
        {
            return unavailable("NOT_READY", "the venue does not answer: send it again");
        }
        log(failure);
        return new ApiException(500, "INTERNAL_ERROR", "the gateway failed, and has logged why");
    }

    /** Whether a command that ends in an error may have been executed. */
    public static boolean leavesOpen(final ApiException error)
    {
        return error.httpStatus() >= 500 && !RejectReason.DEADLINE_PASSED.name().equals(error.code()) &&
            (!RejectReason.SHARD_NOT_READY.name().equals(error.code()) || isUnsent(error));
    }

    /** Whether an order's id is taken by what may be the same order, which the records don't have. */
    public static boolean mayRepeatOrder(final ApiException error)
    {
        return Trading.FIRST_ANSWER_NOT_KEPT.equals(error.getMessage());
    }

    /** Whether the venue could not be asked, so that it may have an earlier try from another gateway. */
    public static boolean isUnsent(final ApiException error)
    {
        return error instanceof Outage outage && outage.isUnsent;
    }

    /** Whether its message names a part of the venue that is out of reach. */
    public static boolean isOutage(final ApiException error)
    {
        return error instanceof Outage;
    }

    static void log(final Throwable failure)
    {
        LOGGER.log(System.Logger.Level.ERROR, "a request failed", failure);
    }

    static ApiException unavailable(final String code, final String message)
    {
        return new ApiException(503, code, message).withHeader("Retry-After", 1);
    }

    /** What the venue refuses. */
    public static ApiException rejected(final RejectReason reason)
    {
        final String message = "the venue refuses it: " + reason.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return switch (reason)
        {
            case UNKNOWN_ORDER -> new ApiException(404, reason.name(), "you have no such order, or it is not open");
            case DUPLICATE_CL_ORD_ID ->
                new ApiException(409, reason.name(), "another order has this id: take a new one for each order");
            case DEADLINE_PASSED ->
                unavailable(reason.name(), "it came after its deadline, and was not done: send it with a new one");
            case DAY_JUST_ENDED -> unavailable(reason.name(), "the day has just ended: send the same order again");
            case CLIENT_SEQ_TOO_OLD -> ofVenue(new TimeoutException());
            case UNKNOWN_ACCOUNT, ACCOUNT_NOT_OWNED ->
                new ApiException(404, "UNKNOWN_ACCOUNT", "no such account: GET /v1/accounts lists yours");
            case NOT_PERMITTED -> new ApiException(403, reason.name(), message);
            case RATE_EXCEEDED -> new ApiException(429, reason.name(), message + ": send it again later")
                .withHeader("Retry-After", 1);
            case THROTTLED ->
                new ApiException(429, reason.name(), message + advice(reason)).withHeader("Retry-After", 1);
            case NO_WITHDRAWAL_RIGHT ->
                new ApiException(403, reason.name(), "the key may not withdraw: use one that has that right");
            case UNKNOWN_PAYMENT -> new ApiException(404, reason.name(),
                "you have no such deposit or withdrawal, or it has ended and the venue has forgotten it");
            case NULL_VAL -> new ApiException(422, "REJECTED",
                "the venue refuses it, for a reason that is newer than this gateway");
            default -> new ApiException(422, reason.name(), message + advice(reason));
        };
    }

    /** The same answer, but with advice for one reason that fits this request better than the usual. */
    public static <T> CompletableFuture<T> advising(
        final CompletableFuture<T> answer, final RejectReason reason, final String advice)
    {
        return answer.exceptionallyCompose(failure ->
        {
            final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            return CompletableFuture.failedFuture(cause instanceof CommandRejectedException e && e.reason() == reason ?
                new ApiException(rejected(reason).httpStatus(), reason.name(), advice) : failure);
        });
    }

    private static String advice(final RejectReason reason)
    {
        return switch (reason)
        {
            case PARTIES_REQUIRED -> ". Only POST /v1/order, FIX and the SDK can carry them";
            case INVALID_SIDE -> ". Only a sell can be marked as a short sale";
            case TRADER_IN_DEBT -> ". One of your accounts has a debt: see GET /v1/accounts";
            case FUNDING_NOT_OFFERED -> ". The asset has no custodian";
            case UNKNOWN_DESTINATION -> ". This address and tag are not registered for the asset, or were removed";
            case DESTINATION_TOO_NEW -> ". The waiting time since its registration is not over";
            case WITHDRAWAL_DAY_LIMIT, CUSTODIAN_DAY_LIMIT -> ". A new day begins at 00:00 UTC";
            case REFERENCE_REUSED -> ". The venue has this payment with another reference, account or amount, " +
                "or from another custodian";
            case WRONG_PAYMENT_STATUS -> ". Read the payment to see how it stands";
            case DEPOSIT_BEFORE_SPLIT -> ". Its amount counts in the old shares, so ask the operator to take them back";
            case NOT_RECONCILED -> ". The venue was restored, and withdrawals wait for the custodian or for staff";
            case TOO_MANY -> ". You have as many as one participant may, or the venue is full: ask its operator";
            case SHARD_NOT_READY -> ". Nothing was done, so send it again later";
            default -> limitAdvice(reason);
        };
    }

    /** Follows the name of a limit's reason that says too little by itself. It is empty for other reasons. */
    public static String limitAdvice(final RejectReason reason)
    {
        return switch (reason)
        {
            case DAY_NOTIONAL_LIMIT, DAY_WORTH_LIMIT ->
                ". Today's trades and open orders would be worth too much, in this instrument or in all together";
            case OPEN_ORDERS_LIMIT, OPEN_WORTH_LIMIT ->
                ". Your open orders would be too many, or worth too much: cancel some";
            case THROTTLED -> ". Too many of your requests were refused: stop the program that repeats them. An " +
                "earlier try of this one may have been executed, so keep its id or key";
            default -> "";
        };
    }

    private static ApiException ofHttp(final HttpResponseException e)
    {
        return switch (e.getStatus())
        {
            case 404 -> new ApiException(404, "NOT_FOUND", "there is nothing at this path");
            case 405 -> new ApiException(405, "METHOD_NOT_ALLOWED", "this path has other methods")
                .withHeader("Allow", e.getDetails().getOrDefault("availableMethods", ""));
            default -> new ApiException(e.getStatus(), "MALFORMED_REQUEST", e.getMessage());
        };
    }

    private static ApiException ofJson(final JacksonException e)
    {
        if (e instanceof UnrecognizedPropertyException unknown)
        {
            return ApiException.invalidParameter("unknown field " + unknown.getPropertyName() + ": expected " +
                unknown.getKnownPropertyIds().stream().map(Object::toString)
                    .collect(Collectors.toCollection(TreeSet::new)));
        }
        if (e instanceof MismatchedInputException wrong && !wrong.getPath().isEmpty())
        {
            final String field = wrong.getPath().stream().map(JacksonException.Reference::getPropertyName)
                .collect(Collectors.joining("."));
            return ApiException.invalidParameter(field + ": expected " + expected(wrong.getTargetType()));
        }
        return new ApiException(400, "MALFORMED_JSON", "the body is not one JSON object");
    }

    private static String expected(final Class<?> type)
    {
        if (type != null && type.isEnum())
        {
            return Arrays.stream(type.getEnumConstants()).map(Object::toString)
                .filter(name -> !"NULL_VAL".equals(name)).collect(Collectors.joining(", "));
        }
        if (type == Boolean.class || type != null && (type.isRecord() || Map.class.isAssignableFrom(type)))
        {
            return type == Boolean.class ? "true or false" : "an object";
        }
        return type == BigDecimal.class ? "a decimal number of at most 40 digits, as \"320.14\"" :
            type == Instant.class ? "a time, as \"2026-12-01T14:30:00Z\"" :
            type == String.class ? "text" : "a whole number";
    }
}
