package io.gavel.ops.remote;

import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import tools.jackson.core.JacksonException;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What a script needs to trade on the demo, as {@code .gavel/demo.json} has it while the demo runs. */
public record DemoAccess(String url, String apiKey, String secret, String fixAddress, String fixCompId)
{
    public static final String FILE_NAME = "demo.json";

    private static final int CONNECT_TIMEOUT_MS = 1_000;

    /** Where the file of this project is. */
    public static Path ofProject()
    {
        return VenuePointer.ofProject().resolveSibling(FILE_NAME);
    }

    /** Nothing where no demo of this project runs. */
    public static Optional<DemoAccess> ofRunningDemo() throws IOException
    {
        final Path file = ofProject();
        return Optional.ofNullable(Files.exists(file) ? Output.JSON.readValue(file.toFile(), DemoAccess.class) : null);
    }

    public void write(final Path file) throws IOException
    {
        Files.createDirectories(file.getParent());
        Secrets.write(file, json());
    }

    /**
     * Call it before {@link #write}. It gives what undoes that: the file of before comes back if its venue still
     * answers, and a file that is another demo's by then stays.
     */
    public Closeable undoing(final Path file)
    {
        final Optional<DemoAccess> before = read(file).filter(other -> !url.equals(other.url));
        return () ->
        {
            if (read(file).equals(Optional.of(this)) && before.filter(DemoAccess::isAnswering).isPresent())
            {
                before.get().write(file);
            }
            remove(file);
        };
    }

    /** Removes the file, unless it is another demo's by now. */
    private void remove(final Path file) throws IOException
    {
        if (Files.exists(file) && json().equals(Files.readString(file)))
        {
            Files.deleteIfExists(file);
        }
    }

    /** Nothing for a file that is missing or damaged, which no script could use either. */
    private static Optional<DemoAccess> read(final Path file)
    {
        try
        {
            return Optional.ofNullable(Output.JSON.readValue(Files.readAllBytes(file), DemoAccess.class));
        }
        catch (final IOException | JacksonException e)
        {
            return Optional.empty();
        }
    }

    // Demos and sandboxes listen on loopback.
    private boolean isAnswering()
    {
        try (Socket socket = new Socket())
        {
            final int port = URI.create(String.valueOf(url)).getPort();
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_TIMEOUT_MS);
            return true;
        }
        catch (final IOException | IllegalArgumentException e)
        {
            return false;
        }
    }

    private String json() throws IOException
    {
        return Output.JSON.writeValueAsString(this) + "\n";
    }

    /** Two lines of JavaScript that buy a share. */
    public String ccxt()
    {
        return """
            const gavel = new (require('ccxt').binance)({ apiKey: '%s', secret: '%s' }), api = gavel.urls.api
            for (const k in api) api[k] = '%s' + new URL(api[k]).pathname; \
            gavel.createOrder('AAPL/USD', 'market', 'buy', 1).then(console.log)
            """.formatted(apiKey, secret, url);
    }
}
