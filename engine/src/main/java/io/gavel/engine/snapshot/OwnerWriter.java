package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.account.IdentityChecks;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.participant.Access;
import io.gavel.engine.participant.EarlierIds;
import io.gavel.engine.participant.IdBlocks;
import io.gavel.engine.participant.IdTable;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.Terms;
import io.gavel.engine.participant.UsedIds;
import io.gavel.engine.risk.KillSwitches;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.row.PagedRows;
import io.gavel.schema.Scope;
import io.gavel.schema.SnapshotEarlierIdsEncoder;
import io.gavel.schema.SnapshotFeesEncoder;
import io.gavel.schema.SnapshotIdTableEncoder;
import io.gavel.schema.SnapshotIdentityChecksEncoder;
import io.gavel.schema.SnapshotKilledEncoder;
import io.gavel.schema.SnapshotLimitsEncoder;
import io.gavel.schema.SnapshotParticipantEncoder;
import io.gavel.schema.SnapshotParticipantTermsEncoder;
import io.gavel.schema.SnapshotWorthLimitsEncoder;

import java.util.function.Consumer;
import java.util.function.IntFunction;

import static io.gavel.engine.snapshot.RecordWriter.ROWS_MAX;
import static io.gavel.engine.snapshot.RecordWriter.flag;

/** Writes the sections that grow with the number of customers, as they were when it was made. */
final class OwnerWriter
{
    private interface IdTableVisitor
    {
        void onTable(int participantId, short number, long idCount, IdTable table);
    }

    private final RecordWriter writer;
    private final Participants.Frozen participants;
    private final IntFunction<UsedIds> usedIds;
    private final PagedRows<Terms> terms;
    private final IdTable movedIds;
    private final EarlierIds earlierIds;
    private final long newerPeakBytes;
    private final PagedRows<RequestKeys> requestKeys;
    private final LimitTable.Frozen accountLimits;
    private final LimitTable.Frozen participantLimits;
    private final Consumer<KillSwitches.Visitor> killed;
    private final FeeSchedule fees;
    private final IdentityChecks.Frozen checks;

    OwnerWriter(final Venue venue, final IdBlocks blocks, final RecordWriter writer)
    {
        this.writer = writer;
        participants = venue.participants().freeze();
        terms = venue.participants().freezeTerms();
        usedIds = venue.participants().dayIds().freeze(blocks);
        movedIds = venue.participants().movedIds().table().in(blocks);
        earlierIds = venue.participants().earlierIds();
        newerPeakBytes = venue.participants().idBlocks().peakBytes();
        requestKeys = venue.participants().freezeRequestKeys();
        accountLimits = venue.accountLimits().freezeAll();
        participantLimits = venue.participantLimits().freezeAll();
        killed = venue.killSwitches().freeze();
        fees = venue.fees().freezeRates();
        checks = venue.accounts().identityChecks().freeze();
    }

    void writeParticipants()
    {
        final SnapshotParticipantEncoder record = new SnapshotParticipantEncoder();
        for (final Participant participant : participants.all())
        {
            final Access access = participants.accessOf(participant);
            final ParticipantCredential credential = access.credential();
            writer.send(writer.begin(record).participantId(participant.participantId())
                .iterations(credential.iterations()).role(access.role())
                .name(credential.name()).putSalt(credential.salt(), 0, credential.salt().length)
                .putStoredKey(credential.storedKey(), 0, credential.storedKey().length)
                .putServerKey(credential.serverKey(), 0, credential.serverKey().length)
                .ofParticipantId(access.ofParticipantId()).hashSalt(participant.hashSalt())
                .disabled(flag(access.isDisabled())).onboarded(flag(access.isOnboarded())));
        }
    }

    void writeUsedIds()
    {
        if (null != earlierIds)
        {
            writeIds(earlierIds.reader(), earlierIds.moved().table());
            writer.send(writer.begin(new SnapshotEarlierIdsEncoder()).heldBytes(earlierIds.heldBytes())
                .newerPeakBytes(newerPeakBytes));
        }
        writeIds(usedIds, movedIds);
    }

    private void writeIds(final IntFunction<UsedIds> byOwner, final IdTable moved)
    {
        final SnapshotIdTableEncoder record = new SnapshotIdTableEncoder();
        forEachIdTable(byOwner, moved, (id, number, idCount, table) -> writer.send(writer.begin(record)
            .idCount(idCount).participantId(id).cellCount(table.cellCount()).bucketCount(table.bucketCount())
            .table(number)));
        forEachIdTable(byOwner, moved, (id, number, idCount, table) -> writer.writeClOrdIds(id, table::forEachCell));
    }

    private void forEachIdTable(final IntFunction<UsedIds> byOwner, final IdTable moved, final IdTableVisitor visitor)
    {
        for (final Participant participant : participants.all())
        {
            final UsedIds ids = byOwner.apply(participant.index());
            for (short number = 0; number < UsedIdsLoader.TABLES; number++)
            {
                final IdTable table = ids.generation(number / 2).table(number % 2);
                if (table.bucketCount() > 0)
                {
                    visitor.onTable(participant.participantId(), number, ids.generation(number / 2).count(), table);
                }
            }
        }
        if (moved.bucketCount() > 0)
        {
            visitor.onTable(0, UsedIdsLoader.MOVED, 0, moved);
        }
    }

    void writeTerms()
    {
        final SnapshotParticipantTermsEncoder record = new SnapshotParticipantTermsEncoder();
        for (int index = 0; index < terms.size(); index++)
        {
            if (null != terms.get(index))
            {
                writer.send(writer.begin(record).participantId(participants.all().get(index).participantId())
                    .lei(terms.get(index).lei()).requiredTerms(terms.get(index).required()));
            }
        }
    }

    void writeRequestKeys()
    {
        for (int index = 0; index < requestKeys.size(); index++)
        {
            if (null != requestKeys.get(index))
            {
                writer.writeRequestKeys(participants.all().get(index).participantId(), requestKeys.get(index));
            }
        }
    }

    void writeLimits()
    {
        writeLimits(Scope.ACCOUNT, accountLimits.limits());
        writeLimits(Scope.PARTICIPANT, participantLimits.limits());
    }

    private void writeLimits(final Scope scope, final Consumer<LimitTable.Visitor> limits)
    {
        final SnapshotLimitsEncoder record = new SnapshotLimitsEncoder();
        final RecordWriter.Rows<SnapshotLimitsEncoder.LimitsEncoder> rows =
            writer.new Rows<>(record, ROWS_MAX, () -> writer.begin(record).scope(scope).limitsCount(ROWS_MAX));
        limits.accept((ownerId, instrumentId, type, value, burst, arrivalNs) -> rows.group().next().value(value)
            .arrivalNs(arrivalNs).ownerId(ownerId).instrumentId(instrumentId).burst(burst).limitType(type));
        rows.end();
    }

    void writeWorthLimits()
    {
        writeWorthLimits(Scope.ACCOUNT, accountLimits.worth());
        writeWorthLimits(Scope.PARTICIPANT, participantLimits.worth());
    }

    private void writeWorthLimits(final Scope scope, final Consumer<LimitTable.WorthVisitor> limits)
    {
        final SnapshotWorthLimitsEncoder record = new SnapshotWorthLimitsEncoder();
        final RecordWriter.Rows<SnapshotWorthLimitsEncoder.LimitsEncoder> rows =
            writer.new Rows<>(record, ROWS_MAX, () -> writer.begin(record).scope(scope).limitsCount(ROWS_MAX));
        limits.accept((ownerId, row, excess) -> rows.group().next().valueMinor(row.valueMinor)
            .warnedDay(row.warnedDay).excess(excess).ownerId(ownerId).assetId(row.assetId).worthType(row.type));
        rows.end();
    }

    void writeKilled()
    {
        final SnapshotKilledEncoder record = new SnapshotKilledEncoder();
        killed.accept((scope, ownerId, engagedBy) ->
        {
            writer.begin(record).scope(scope).ownersCount(1).next().ownerId(ownerId).engagedBy((short)engagedBy);
            writer.send(record);
        });
    }

    void writeFees()
    {
        writeFees(Participant.NOBODY);
        for (final Participant participant : participants.all())
        {
            if (fees.hasOwnRates(participant.participantId()))
            {
                writeFees(participant.participantId());
            }
        }
    }

    private void writeFees(final int id)
    {
        final SnapshotFeesEncoder record = new SnapshotFeesEncoder();
        for (int feeClass = 0; feeClass < FeeSchedule.CLASSES; feeClass++)
        {
            if (fees.isSet(id, feeClass))
            {
                final int maker = fees.own(id, feeClass, FeeSchedule.MAKER);
                writer.begin(record).ratesCount(1).next().participantId(id).feeClass(feeClass)
                    .makerRate(FeeSchedule.paid(maker)).makerRebateRate(FeeSchedule.earned(maker))
                    .takerRate(fees.own(id, feeClass, FeeSchedule.TAKER))
                    .auctionRate(fees.own(id, feeClass, FeeSchedule.AUCTION));
                writer.send(record);
            }
        }
    }

    void writeIdentityChecks()
    {
        final SnapshotIdentityChecksEncoder record = new SnapshotIdentityChecksEncoder();
        final RecordWriter.Rows<SnapshotIdentityChecksEncoder.ReportsEncoder> rows =
            writer.new Rows<>(record, ROWS_MAX, () -> writer.begin(record).reportsCount(ROWS_MAX));
        checks.forEach((each, accountId) -> rows.group().next().referenceHash(each.referenceHash())
            .accountId(accountId).status(each.status()).outdated(flag(each.isOutdated())));
        rows.end();
    }
}
