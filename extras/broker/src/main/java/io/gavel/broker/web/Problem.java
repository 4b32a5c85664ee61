package io.gavel.broker.web;

import io.gavel.broker.RefusedException;
import io.gavel.http.ApiException;
import io.javalin.http.HttpResponseException;
import io.javalin.http.HttpStatus;

import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;

/** A refusal, as the caller gets it: a problem document (RFC 9457) with a code for programs. */
final class Problem extends RuntimeException
{
    private static final long serialVersionUID = 1L;
    private static final System.Logger LOGGER = System.getLogger(Problem.class.getName());

    private final int status;
    private final String code;

    record Document(int status, String title, String code, String detail)
    {
    }

    Problem(final int status, final String code, final String detail)
    {
        super(detail, null, false, false);
        this.status = status;
        this.code = code;
    }

    static Problem invalid(final String detail)
    {
        return new Problem(400, "INVALID", detail);
    }

    static Problem notFound(final String detail)
    {
        return new Problem(404, "NOT_FOUND", detail);
    }

    static Problem unavailable(final String detail)
    {
        return new Problem(503, "UNAVAILABLE", detail);
    }

    /** A failure that nobody expects is logged, and the caller learns nothing of it. */
    static Problem of(final Throwable failure)
    {
        if (failure instanceof CompletionException)
        {
            return of(failure.getCause());
        }
        if (failure instanceof Problem problem)
        {
            return problem;
        }
        if (failure instanceof RefusedException refused)
        {
            return new Problem(status(refused.code()), refused.code().name(), refused.getMessage());
        }
        if (failure instanceof ApiException shared)
        {
            return new Problem(shared.httpStatus(), shared.code(), shared.getMessage());
        }
        if (failure instanceof HttpResponseException http)
        {
            return new Problem(http.getStatus(), HttpStatus.forStatus(http.getStatus()).name(), http.getMessage());
        }
        if (failure instanceof RejectedExecutionException)
        {
            return unavailable("too many requests are waiting: send it again");
        }
        LOGGER.log(System.Logger.Level.ERROR, "a request failed", failure);
        return new Problem(500, "INTERNAL_ERROR", "the broker failed, and has logged why: repeat with the same key");
    }

    private static int status(final RefusedException.Code code)
    {
        return switch (code)
        {
            case INVALID -> 400;
            case NOT_FOUND -> 404;
            case CONFLICT -> 409;
            case INSUFFICIENT_FUNDS -> 422;
            case UNAVAILABLE -> 503;
        };
    }

    Document document()
    {
        return new Document(status, HttpStatus.forStatus(status).getMessage(), code, getMessage());
    }
}
