package io.gavel.cluster;

import io.gavel.engine.snapshot.SnapshotOutput;
import io.gavel.format.DiskPace;
import io.gavel.format.UncheckedIo;
import org.agrona.DirectBuffer;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Hands a snapshot to the archive at a {@link DiskPace}. The archive's thread syncs the log too, and would otherwise
 * write and sync a mebibyte of the snapshot before each round of orders.
 */
final class SteadySnapshot implements SnapshotOutput
{
    private final DiskPace pace = new DiskPace();
    private final SnapshotOutput output;
    private final LongSupplier position;
    private final Runnable awaitRecorded;
    private final BooleanSupplier isPaced;
    private long stepPosition;

    /**
     * Begins the first step.
     *
     * @param position      up to which the output has taken records.
     * @param awaitRecorded returns when the archive has synced all of those.
     * @param isPaced       while it is false, records pass at once.
     */
    SteadySnapshot(final SnapshotOutput output, final LongSupplier position, final Runnable awaitRecorded,
        final BooleanSupplier isPaced)
    {
        this.output = output;
        this.position = position;
        this.awaitRecorded = awaitRecorded;
        this.isPaced = isPaced;
        stepPosition = position.getAsLong();
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        final boolean isStepFull = position.getAsLong() - stepPosition + length > pace.stepBytes();
        if (isStepFull && isPaced.getAsBoolean())
        {
            UncheckedIo.run(() -> pace.endStep(awaitRecorded::run));
            stepPosition = position.getAsLong();
        }
        output.onRecord(buffer, offset, length);
    }
}
