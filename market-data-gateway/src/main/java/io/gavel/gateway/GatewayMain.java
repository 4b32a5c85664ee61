package io.gavel.gateway;

import io.gavel.format.UnknownFormatException;
import io.gavel.monitoring.LogFormat;
import io.gavel.names.JvmNames;
import io.gavel.process.FatalErrors;
import io.gavel.process.ShutdownHook;
import io.gavel.settings.GatewayConfigurationException;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Runs a gateway until the process is told to end. Takes the path of a properties file, or nothing where system
 * properties say it all.
 */
public final class GatewayMain
{
    /** Exit status where the configuration is wrong, or a store has an unknown format version. */
    public static final int STATUS_CONFIGURATION = 2;

    private GatewayMain()
    {
    }

    /**
     * Starts a gateway, and says where it listens in one line on standard output.
     *
     * @param args at most one: the properties file.
     * @throws InterruptedException where the main thread is interrupted.
     */
    public static void main(final String[] args) throws InterruptedException
    {
        LogFormat.install();
        JvmNames.install();
        FatalErrors.install();
        final Gateway gateway;
        try
        {
            if (args.length > 1)
            {
                throw new GatewayConfigurationException(
                    "expected at most one argument, the configuration file, actual " + args.length);
            }
            gateway = Gateway.launch(GatewayContext.load(args.length == 0 ? null : path(args[0])).conclude());
        }
        catch (final GatewayConfigurationException | UnknownFormatException e)
        {
            exit(e);
            return;
        }
        ShutdownHook.add("gateway", gateway::close);
        System.out.println("gateway listening on " + gateway.url());
        // Not on the history's thread, which the shutdown waits for.
        gateway.refusal().thenAcceptAsync(GatewayMain::exit);
        Thread.currentThread().join();
    }

    private static void exit(final RuntimeException reason)
    {
        System.err.println("gateway: " + reason.getMessage());
        System.exit(STATUS_CONFIGURATION);
    }

    private static Path path(final String text)
    {
        try
        {
            return Path.of(text);
        }
        catch (final InvalidPathException e)
        {
            throw new GatewayConfigurationException("'" + text + "' is no path: " + e.getReason(), e);
        }
    }
}
