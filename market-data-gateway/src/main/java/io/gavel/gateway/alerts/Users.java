package io.gavel.gateway.alerts;

import io.gavel.format.Sha256;
import io.gavel.http.ApiException;
import io.gavel.notifier.Passes;
import io.gavel.text.TextFile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Who may have alerts: users, known by their tokens. The operator's file has the tokens' hashes, so that nobody who
 * reads it can pass for a user.
 */
public final class Users
{
    private static final Pattern LINE = Pattern.compile("([A-Za-z0-9._@-]{1,32})\\h+([0-9A-Fa-f]{64})");
    private static final String BEARER = "Bearer ";

    private final Map<String, String> namesByHash;
    // Null for none.
    private final Passes passes;
    private final KeySubscriptions subscriptions = new KeySubscriptions();

    private Users(final Map<String, String> namesByHash, final Passes passes)
    {
        this.passes = passes;
        this.namesByHash = namesByHash;
    }

    /** Nobody. */
    public static Users none()
    {
        return new Users(Map.of(), null);
    }

    /**
     * Reads a file: on each line a name, a space, and the SHA-256 of the user's token in hex. Lines that are empty or
     * begin with # are left out. A user may have several tokens.
     *
     * @throws IOException where the file can't be read, or a line is wrong.
     */
    public static Users read(final Path file) throws IOException
    {
        final Map<String, String> names = new HashMap<>();
        int number = 0;
        for (final String line : TextFile.lines(file))
        {
            number++;
            if (!line.isBlank() && !line.strip().startsWith("#"))
            {
                final Matcher matcher = LINE.matcher(TextFile.strip(line));
                if (!matcher.matches())
                {
                    throw new IOException("line " + number + " of " + file + ": expected NAME SHA256, a name of 1 to " +
                        "32 letters, digits or ._@- and 64 hex digits, as 'printf %s TOKEN | sha256sum' prints them");
                }
                names.put(matcher.group(2).toLowerCase(Locale.ROOT), matcher.group(1));
            }
        }
        return new Users(names, null);
    }

    /** The same users, and the traders to whom client gateways give passes. */
    public Users and(final Passes ofTraders)
    {
        return new Users(namesByHash, ofTraders);
    }

    /**
     * What a trader's token for the stream says; empty where the token is no pass. An {@link ApiException} refuses it.
     */
    public Optional<Passes.Pass> streamPass(final String token)
    {
        return isPass(token) ? Optional.of(passes.check(token, Passes.Scope.STREAM)) : Optional.empty();
    }

    private boolean isPass(final String token)
    {
        return null != passes && Passes.isPass(token) && !namesByHash.containsKey(hash(token));
    }

    /** The subscriptions that passes have begun. */
    public KeySubscriptions subscriptions()
    {
        return subscriptions;
    }

    /** The line of a user in the file. */
    public static String line(final String name, final String token)
    {
        return name + " " + hash(token) + System.lineSeparator();
    }

    /**
     * The user of a request.
     *
     * @param authorization the header, or null.
     * @throws ApiException where there is none.
     */
    public String ofHeader(final String authorization)
    {
        return ofToken(token(authorization));
    }

    /** The user of a request that need not be one's, by its header or null. */
    public Optional<String> find(final String authorization)
    {
        return null == authorization || namesByHash.isEmpty() ? Optional.empty() :
            Optional.ofNullable(namesByHash.get(hash(token(authorization))));
    }

    private static String token(final String authorization)
    {
        return null != authorization && authorization.regionMatches(true, 0, BEARER, 0, BEARER.length()) ?
            authorization.substring(BEARER.length()).strip() : "";
    }

    /**
     * The user who has a token.
     *
     * @throws ApiException where nobody has.
     */
    public String ofToken(final String token)
    {
        final String name =
            isPass(token) ? passes.check(token, Passes.Scope.REQUEST).person() : namesByHash.get(hash(token));
        if (null == name)
        {
            throw new ApiException(401, "UNAUTHORIZED", token.isEmpty() ?
                "alerts are a user's own: send a token, as in 'Authorization: Bearer TOKEN'" :
                Passes.isPass(token) ?
                "this gateway takes no API keys: the operator has to give it the client gateway's notifier" :
                "nobody has this token: ask the operator for one");
        }
        return name;
    }

    private static String hash(final String token)
    {
        return HexFormat.of().formatHex(Sha256.newDigest().digest(token.getBytes(StandardCharsets.UTF_8)));
    }
}
