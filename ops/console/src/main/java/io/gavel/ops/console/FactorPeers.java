package io.gavel.ops.console;

import io.gavel.client.transport.Gateways;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.console.FactorTable.Copy;
import io.gavel.text.TextFile;
import io.gavel.trading.http.TradingJson;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Shares a person's second factors with the other consoles, before and after each use. One request sends this console's
 * copy and brings back the other's, and both keep the newer. A console that is down stops nobody, and catches up
 * at the next use or round. For any thread.
 */
final class FactorPeers
{
    static final String PATH = "/api/factor-copies";

    private static final System.Logger LOGGER = System.getLogger(FactorPeers.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final int ANSWER_BYTES_MAX = 1 << 20;

    private final FactorTable table;
    // Null where it has no peers.
    private final Path list;
    private final Path certificates;
    private final String authorization;
    // The consoles that have refused the last request, by host and port.
    private final Set<String> refusing = ConcurrentHashMap.newKeySet();
    private volatile List<URI> addresses;
    // Null while the list can be read.
    private volatile String listFault;
    private volatile boolean isTableAway;

    /** Refuses a list that can't be read. It is read again at each use, as hosts come and go. */
    FactorPeers(final Console.Settings settings)
    {
        table = new FactorTable(settings);
        list = settings.factorPeers;
        certificates = settings.venue.certificates();
        authorization = "Bearer " + settings.factors.peerToken();
        addresses = readList();
    }

    /** Shares everybody's factors, so that a console has them before it is needed. */
    void shareAll()
    {
        try
        {
            reloadList();
            table.names().forEach(this::share);
            isTableAway = false;
        }
        catch (final ApiException e)
        {
            isTableAway = true;
            throw e;
        }
    }

    /** A clause for an operator, if the last round could not use the table. */
    Optional<String> problem()
    {
        return Optional.of("its database of second factors does not answer").filter(_ -> isTableAway);
    }

    /** Clauses for an operator. A console that does not answer has a health of its own. */
    List<String> warnings()
    {
        return Stream.concat(Stream.ofNullable(listFault), addresses.stream().map(URI::getAuthority)
            .filter(refusing::contains).map(peer -> peer + " refuses its second factors: give both the same key"))
            .toList();
    }

    // A list that is being replaced, or is wrong, must not keep people from logging on.
    private void reloadList()
    {
        try
        {
            addresses = readList();
            listFault = null;
        }
        catch (final CommandFailure e)
        {
            listFault = e.getMessage();
        }
    }

    private List<URI> readList()
    {
        if (list == null)
        {
            return List.of();
        }
        try (BufferedReader in = new BufferedReader(TextFile.open(list)))
        {
            return in.lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(this::address).toList();
        }
        catch (final IOException | UncheckedIOException e)
        {
            throw wrong(Errors.describe(e));
        }
    }

    private URI address(final String line)
    {
        if (!line.matches("(https://[A-Za-z0-9.-]+|http://127\\.0\\.0\\.1)(:\\d{1,5})?/?"))
        {
            throw wrong("expected an address such as https://host2:8070, and not " + line);
        }
        return URI.create(line).resolve(PATH);
    }

    private CommandFailure wrong(final String why)
    {
        return new CommandFailure("--factor-peers " + list + ": " + why, Errors.WRONG_ARGUMENT, null);
    }

    /** Returns once each other console has answered, or has failed to. */
    void share(final String name)
    {
        reloadList();
        if (addresses.isEmpty())
        {
            return;
        }
        final HttpRequest.Builder request = HttpRequest.newBuilder().timeout(TIMEOUT)
            .header("Authorization", authorization).header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(Output.JSON.writeValueAsBytes(table.copy(name))));
        final HttpClient client = client();
        try
        {
            addresses.stream().map(address -> exchange(client, request.uri(address).build())).toList()
                .forEach(answer -> answer.join().ifPresent(table::merge));
        }
        finally
        {
            client.shutdownNow();
        }
    }

    // Logons are rare, and the venue's certificates may be renewed, so each use has its own.
    private HttpClient client()
    {
        final HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY).connectTimeout(CONNECT_TIMEOUT);

        return (certificates == null ? client : client.sslContext(Gateways.trusting(certificates))).build();
    }

    private CompletableFuture<Optional<Copy>> exchange(final HttpClient client, final HttpRequest request)
    {
        return client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), ANSWER_BYTES_MAX))
            .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).thenApply(answer ->
            {
                if (answer.statusCode() == 403)
                {
                    refusing.add(request.uri().getAuthority());
                }
                if (answer.statusCode() != 200)
                {
                    throw new IllegalStateException("it answers with the status " + answer.statusCode() +
                        ": give it the same --factor-key-file");
                }
                refusing.remove(request.uri().getAuthority());
                return Optional.of(parse(answer.body()));
            })
            .exceptionally(failure ->
            {
                LOGGER.log(System.Logger.Level.WARNING,
                    "cannot share second factors with " + request.uri().getAuthority() + ": " + failure);
                return Optional.empty();
            });
    }

    /** Takes another console's copy, and gives this one's. */
    Copy answer(final String given, final byte[] body)
    {
        if (given == null || !MessageDigest.isEqual(given.getBytes(UTF_8), authorization.getBytes(UTF_8)))
        {
            throw new ApiException(403, "NOT_PERMITTED", "this is for consoles with the same key for second factors");
        }
        final Copy copy = parse(body);
        table.merge(copy);
        return table.copy(copy.name());
    }

    private static Copy parse(final byte[] body)
    {
        final Copy copy = TradingJson.read(body, Copy.class);
        ApiException.check(copy.name() != null && copy.row() != null && copy.row().state() != null,
            "expected a name, an eventId and a row");
        return copy;
    }
}
