package io.gavel.ops.trading;

import io.gavel.client.LedgerDesk;
import io.gavel.ops.cli.OpenOutcomes;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import picocli.CommandLine.Option;

/** Has money or shares move once, however often the command is given. A mixin. */
final class RequestKey
{
    @Option(names = "--key", paramLabel = "NUMBER",
        description = "A number above 0 that identifies this request. If you repeat the command with the same " +
        "number, the venue answers again but does not carry it out twice.")
    private Long key;

    /** Sends a request, and prints its outcome. */
    @FunctionalInterface
    interface Sending
    {
        void send() throws InterruptedException;
    }

    /** Refuses what is no key. */
    void check(final Output output)
    {
        if (key != null && key <= 0)
        {
            throw output.wrongArgument("--key " + key + ": expected a number above 0");
        }
    }

    /** Sends the request. Without a key it is refused while the outcome of its last try is open. */
    void once(final Output output, final VenueOptions venue, final String request, final Sending sending)
        throws InterruptedException
    {
        new OpenOutcomes(output, venue).once(request, "--key", key != null, () ->
        {
            sending.send();
            return 0;
        });
    }

    long value()
    {
        return key == null ? LedgerDesk.NO_KEY : key;
    }
}
