package io.gavel.ops.carry;

import io.gavel.cluster.storage.Fault;
import io.gavel.cluster.storage.LogConsumer;
import io.gavel.cluster.storage.MessageReader;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.RaftLog;
import io.gavel.cluster.storage.Recording;
import io.gavel.cluster.storage.SnapshotConsumer;
import io.gavel.cluster.storage.StorageException;
import io.gavel.engine.snapshot.SnapshotOutput;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.HashStateDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.ResumeDecoder;
import io.gavel.schema.SetDeadMansTimerDecoder;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;
import org.agrona.collections.MutableLong;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Reads the files of a stopped node of release b0dbf227. */
final class OldNode
{
    private final NodeStorage storage;

    /** Refuses files whose first event is of another release. */
    OldNode(final NodeFiles files)
    {
        storage = NodeStorage.read(files);
        final Recording events = storage.catalog().events();
        if (null != events)
        {
            try (MessageReader batches = open(events))
            {
                if (batches.next() &&
                    !EventStream.isOfRetiredSchema(batches.buffer(), batches.offset(), batches.length()))
                {
                    throw new CommandFailure(files.dir() + " was not written by release b0dbf227: the files of " +
                        "later releases need no conversion, so start ./gavel node on them");
                }
            }
        }
    }

    private MessageReader open(final Recording recording)
    {
        return new MessageReader(
            storage.files(), recording, recording.startPosition(), Long.MAX_VALUE, OldNode::refuse);
    }

    NodeStorage storage()
    {
        return storage;
    }

    Path dir()
    {
        return storage.files().dir();
    }

    /** The log position of the newest snapshot, or -1. */
    long snapshotPosition()
    {
        return null == storage.newestSnapshot() ? -1 : storage.newestSnapshot().logPosition();
    }

    /** Reads the newest snapshot, and checks its hash. */
    void forEachRecord(final Consumer<OldMessage> consumer)
    {
        // Aeron's own records are copied by NewNode, and the rewritten events have other positions.
        storage.snapshots().read(storage.newestSnapshot(), new SnapshotConsumer()
        {
            @Override
            public void onRecord(final DirectBuffer buffer, final int offset, final int length)
            {
                consumer.accept(OldMessage.of(buffer, offset, length));
            }
        });
    }

    /** Reads all recorded events, batch by batch. */
    void forEachBatch(final Consumer<List<OldMessage>> consumer)
    {
        final Recording events = storage.catalog().events();
        if (null != events)
        {
            forEachMessage(events.recordingId(), (buffer, offset, length) ->
                consumer.accept(OldMessage.events(buffer, offset, length - 1)));
        }
    }

    void forEachMessage(final long recordingId, final SnapshotOutput consumer)
    {
        try (MessageReader messages = open(storage.catalog().find(recordingId)))
        {
            while (messages.next())
            {
                consumer.onRecord(messages.buffer(), messages.offset(), messages.length());
            }
        }
    }

    /** Counts the commands behind a log position that may have changed something. */
    long commandsBehind(final long position)
    {
        if (null == storage.log() || storage.endOf(storage.log(), OldNode::refuse) <= position)
        {
            return 0;
        }
        final MutableLong commands = new MutableLong();
        final LogConsumer counter = new LogConsumer()
        {
            @Override
            public void onMessage(final long at, final long sessionId, final long timeNs,
                final DirectBuffer buffer, final int offset, final int length)
            {
                if (length >= MessageHeaderDecoder.ENCODED_LENGTH &&
                    isChange(new MessageHeaderDecoder().wrap(buffer, offset)))
                {
                    commands.increment();
                }
            }
        };
        try (RaftLog log = storage.openLog(position, Long.MAX_VALUE, OldNode::refuse))
        {
            while (log.next(counter))
            {
                continue;
            }
        }
        return commands.get();
    }

    private static boolean isChange(final MessageHeaderDecoder message)
    {
        final int id = message.templateId();
        return switch (message.schemaId())
        {
            case HashStateDecoder.SCHEMA_ID -> HashStateDecoder.TEMPLATE_ID != id;
            // Queries have the higher ids.
            case ResumeDecoder.SCHEMA_ID ->
                ResumeDecoder.TEMPLATE_ID != id && id <= SetDeadMansTimerDecoder.TEMPLATE_ID;
            default -> false;
        };
    }

    private static void refuse(final Fault fault)
    {
        throw new StorageException(fault.sentence());
    }
}
