package io.gavel.ops.demo;

import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a script needs to trade on the demo, as {@code .gavel/demo.json} has it while the demo runs. */
record DemoAccess(String url, String apiKey, String secret)
{
    static final String FILE_NAME = "demo.json";

    void write(final Path file) throws IOException
    {
        Files.createDirectories(file.getParent());
        Secrets.write(file, json());
    }

    /** Removes the file, unless it is another demo's by now. */
    void remove(final Path file) throws IOException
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
