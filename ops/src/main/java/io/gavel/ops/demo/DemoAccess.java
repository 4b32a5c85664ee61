package io.gavel.ops.demo;

import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.venue.VenuePointer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What a script needs to trade on the demo, as {@code .gavel/demo.json} has it while the demo runs. */
public record DemoAccess(
    String url, String apiKey, String secret, String fixAddress, String fixCompId, String fixDirectory)
{
    static final String FILE_NAME = "demo.json";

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

    /** Removes the file, unless it is another demo's by now. */
    public void remove(final Path file) throws IOException
    {
        if (Files.exists(file) && json().equals(Files.readString(file)))
        {
            Files.deleteIfExists(file);
        }
    }

    private String json() throws IOException
    {
        return Output.JSON.writeValueAsString(this) + "\n";
    }

    /** Two lines of JavaScript that buy a share. */
    String ccxt()
    {
        return """
            const gavel = new (require('ccxt').binance)({ apiKey: '%s', secret: '%s' }), api = gavel.urls.api
            for (const k in api) api[k] = '%s' + new URL(api[k]).pathname; \
            gavel.createOrder('AAPL/USD', 'market', 'buy', 1).then(console.log)
            """.formatted(apiKey, secret, url);
    }
}
