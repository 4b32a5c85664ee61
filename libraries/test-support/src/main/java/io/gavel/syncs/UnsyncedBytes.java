package io.gavel.syncs;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** Watches the writes and syncs of all threads of this JVM, by its flight recorder. */
public final class UnsyncedBytes implements AutoCloseable
{
    private static final String WRITE = "jdk.FileWrite";
    private static final String SYNC = "jdk.FileForce";

    private final Recording recording = new Recording();

    /** Begins to watch. */
    public UnsyncedBytes()
    {
        recording.enable(WRITE).withoutThreshold().withoutStackTrace();
        recording.enable(SYNC).withoutThreshold().withoutStackTrace();
        recording.start();
    }

    /**
     * How many bytes a file had been given when it was first synced. Later steps depend on the disk's speed.
     *
     * @throws IllegalStateException if it was never synced.
     */
    public long atFirstSyncOf(final Path file) throws IOException
    {
        long bytes = 0;
        for (final RecordedEvent event : eventsOf(file))
        {
            if (is(event, SYNC))
            {
                return bytes;
            }
            bytes += event.getLong("bytesWritten");
        }
        throw new IllegalStateException(file + " was not synced after " + bytes + " bytes");
    }

    private List<RecordedEvent> eventsOf(final Path file) throws IOException
    {
        final Path dump = Files.createTempFile("syncs-", ".jfr");
        try
        {
            recording.dump(dump);
            return RecordingFile.readAllEvents(dump).stream()
                .filter((event) -> is(event, WRITE) || is(event, SYNC))
                .filter((event) -> file.toString().equals(event.getString("path")))
                .sorted(Comparator.comparing(RecordedEvent::getStartTime)).toList();
        }
        finally
        {
            Files.delete(dump);
        }
    }

    private static boolean is(final RecordedEvent event, final String type)
    {
        return type.equals(event.getEventType().getName());
    }

    @Override
    public void close()
    {
        recording.close();
    }
}
