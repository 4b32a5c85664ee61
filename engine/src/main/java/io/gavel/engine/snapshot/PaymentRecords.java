package io.gavel.engine.snapshot;

import io.gavel.engine.account.Payment;
import io.gavel.engine.account.PaymentRows;
import io.gavel.engine.account.Payments;
import io.gavel.engine.row.PagedLongs;
import io.gavel.schema.SnapshotPaymentEncoder;
import io.gavel.schema.SnapshotPaymentGapsEncoder;
import io.gavel.schema.SnapshotPaymentProfileEncoder;
import io.gavel.schema.SnapshotPaymentTracesEncoder;

import java.util.ArrayList;
import java.util.List;

/** The payments of one moment, which it writes on any thread. */
final class PaymentRecords
{
    private static final int TRACES_PER_RECORD = 256;

    private final RecordWriter writer;
    private final PaymentRows rows;
    private final List<Payment> repeated;
    private final PagedLongs gapOwners;
    private final long gapChangeId;
    private final long gapNs;

    PaymentRecords(final Payments payments, final RecordWriter writer)
    {
        this.writer = writer;
        rows = payments.freeze();
        repeated = new ArrayList<>(payments.repeated);
        gapOwners = payments.gaps.owners.freeze();
        gapChangeId = payments.gaps.changeId;
        gapNs = payments.gaps.changedNs;
    }

    void write()
    {
        if (0 != gapChangeId)
        {
            writeProfiles();
            writeTraces();
            writer.writeRows(new SnapshotPaymentGapsEncoder(),
                (record, count) -> record.changeId(gapChangeId).changedNs(gapNs).rowsCount(count), gapOwners.size(),
                (group, i) -> group.next().owners(gapOwners.get(i)));
        }
        for (int row = 0; row < rows.ids().count(); row++)
        {
            if (rows.isWhole(row))
            {
                write(rows.at(row));
            }
        }
        repeated.forEach(this::write);
    }

    private void writeProfiles()
    {
        for (int i = 0; i < rows.profiles().size(); i++)
        {
            final PaymentRows.Profile each = rows.profiles().get(i);
            writer.send(writer.begin(new SnapshotPaymentProfileEncoder()).kind(each.kind()).assetId(each.assetId())
                .feeMinor(each.feeMinor()).status(each.status()).custodianId(each.custodianId())
                .afterSeq(each.place().afterSeq()).reversedSeq(each.place().reversedSeq())
                .basis((short)each.place().basis().ordinal()));
        }
    }

    private void writeTraces()
    {
        final SnapshotPaymentTracesEncoder record = new SnapshotPaymentTracesEncoder();
        int row = 0;
        while (row < rows.ids().count())
        {
            final int hour = rows.ids().hour(row);
            final RecordWriter.Rows<SnapshotPaymentTracesEncoder.RowsEncoder> traces = writer.new Rows<>(
                record, TRACES_PER_RECORD, () -> writer.begin(record).hour(hour).rowsCount(TRACES_PER_RECORD));
            while (row < rows.ids().count() && hour == rows.ids().hour(row))
            {
                traces.group().next().paymentId(rows.ids().id(row)).nameHash(rows.nameHash(row))
                    .termsHash(rows.termsHashes().get(row)).profile(rows.isWhole(row) ? 0 : rows.states().get(row));
                row++;
            }
            traces.end();
        }
    }

    private void write(final Payment payment)
    {
        final SnapshotPaymentEncoder record = writer.begin(new SnapshotPaymentEncoder());
        payment.encode(record.buffer(), record.offset());
        writer.send(record.afterSeq(payment.place().afterSeq()).reversedSeq(payment.place().reversedSeq())
            .basis((short)payment.place().basis().ordinal()));
    }
}
