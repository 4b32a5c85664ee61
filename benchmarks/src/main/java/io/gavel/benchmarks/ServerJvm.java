package io.gavel.benchmarks;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.venue.JvmFlags;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;

/** The process of a server that is measured. It is told and tells things in lines, and is killed when closed. */
public final class ServerJvm implements AutoCloseable
{
    private final String name;
    private final Subprocess process;
    private final BufferedReader said;

    /**
     * Starts it. It asks for huge pages where there are any, as the gateways do.
     *
     * @param heap      as {@code -Xmx} takes it.
     * @param isGateway whether it gets the other flags of a market data gateway too.
     */
    public ServerJvm(final Class<?> main, final String heap, final boolean isGateway, final List<?> arguments)
        throws IOException
    {
        final Jvm jvm = new Jvm(main, JvmFlags.of(isGateway ? "gateway" : "bench", heap));
        name = main.getSimpleName();
        process = jvm.process(arguments.toArray()).start();
        said = process.process().inputReader();
    }

    public long pid()
    {
        return process.pid();
    }

    /** The next line that it prints; a {@link CommandFailure} where it ends first. */
    public String readLine() throws IOException
    {
        final String line = said.readLine();
        if (null == line)
        {
            throw new CommandFailure("the process of " + name + " ended before it was done");
        }
        return line;
    }

    /** Gives it a line, and reads its answer. */
    public String ask(final Object line) throws IOException
    {
        process.process().outputWriter().append(line + "\n").flush();
        return readLine();
    }

    @Override
    public void close()
    {
        process.kill();
    }
}
