package io.gavel.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import tools.jackson.databind.node.JsonNodeFactory;
import java.util.HashMap;
import java.util.Map;

/**
 * A request that gets an error for an answer.
 */
public class ApiException extends RuntimeException
{
    /** Content type of {@link #problem()}. */
    public static final String PROBLEM_TYPE = "application/problem+json";

    private static final long serialVersionUID = 1L;

    /** What kind of answer it is, for REST. */
    private final int httpStatus;

    /** For programs. */
    private final String code;

    /** HTTP headers that the answer has, such as how long to wait. */
    private final transient Map<CharSequence, Object> headers = new HashMap<>();

    /**
     * An error answer.
     *
     * @param code    for programs, upper case.
     * @param message for people: what was wrong and what to change.
     */
    public ApiException(final int httpStatus, final String code, final String message)
    {
        super(message, null, false, false);
        this.httpStatus = httpStatus;
        this.code = code;
    }

    /** Has the answer over HTTP come with a header. */
    public ApiException withHeader(final CharSequence name, final Object value)
    {
        headers.put(name, value);
        return this;
    }

    /** The parameter of a request is wrong. */
    public static ApiException invalidParameter(final String message)
    {
        return new ApiException(400, "INVALID_PARAMETER", message);
    }

    /** Refuses the request as {@link #invalidParameter} does, unless a parameter is valid. */
    public static void check(final boolean isValid, final String message)
    {
        if (!isValid)
        {
            throw invalidParameter(message);
        }
    }

    /** The answer's body over HTTP: a problem document, as RFC 9457 has it. */
    public String problem()
    {
        return JsonNodeFactory.instance.objectNode().put("type", "about:blank")
            .put("title", HttpResponseStatus.valueOf(httpStatus).reasonPhrase()).put("status", httpStatus)
            .put("detail", getMessage()).put("code", code).toString();
    }

    /** The HTTP status: 400..599. */
    public int httpStatus()
    {
        return httpStatus;
    }

    /** HTTP headers of the answer. */
    public Map<CharSequence, Object> headers()
    {
        return headers;
    }

    /** The code for programs: upper case. */
    public String code()
    {
        return code;
    }
}
