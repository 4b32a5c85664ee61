package io.gavel.venue;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import org.agrona.DirectBuffer;

import java.util.Objects;

/**
 * Tells a program that brings its own Aeron which version Gavel's libraries need. Each check tries the newest call that
 * the library makes, so that it refuses no version that works, also in a jar without a manifest.
 */
public final class AeronNeeds
{
    private AeronNeeds()
    {
    }

    /** @throws IllegalStateException if the SDK can't talk to nodes with the Aeron on the class path. */
    public static void checkForSdk()
    {
        check(() -> new AeronCluster.Context().newLeaderTimeoutNs(1), "client-sdk", "1.49 or newer");
    }

    /** @throws IllegalStateException if events can't be read with the Aeron on the class path. */
    public static void checkForEvents()
    {
        check(() -> new DriverSignals(new MediaDriver.Context()), "event-stream", "1.51");
    }

    private static void check(final Runnable call, final String artifact, final String versions)
    {
        try
        {
            call.run();
        }
        catch (final NoSuchMethodError | NoSuchFieldError | NoClassDefFoundError e)
        {
            throw new IllegalStateException(artifact + " needs Aeron " + versions + " with its own Agrona, but the " +
                "class path has Aeron " + versionOf(Aeron.class) + " and Agrona " + versionOf(DirectBuffer.class) +
                ": change those, or depend on io.gavel:" + artifact + "-shaded, which has both inside", e);
        }
    }

    private static String versionOf(final Class<?> type)
    {
        return Objects.requireNonNullElse(type.getPackage().getImplementationVersion(), "of an unknown version");
    }
}
