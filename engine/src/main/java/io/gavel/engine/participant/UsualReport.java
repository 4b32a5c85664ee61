package io.gavel.engine.participant;

import static io.gavel.schema.ExecutionReportEncoder.accountIdEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.clientSeqEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.cumQtyLotsEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.epochEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.eventSeqEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.feeMinorEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.instrumentIdEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.lastPxTicksEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.lastQtyLotsEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.leavesQtyLotsEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.liquidityEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.matchIdEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.orderIdEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.orderQtyLotsEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.participantIdEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.priceTicksEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.reportSeqEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.senderIdEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.sideEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.stopPriceTicksEncodingOffset;
import static io.gavel.schema.ExecutionReportEncoder.timeNsEncodingOffset;

import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.Words;
import io.gavel.schema.ExecutionReportEncoder;
import io.gavel.schema.Liquidity;
import io.gavel.schema.MessageHeaderEncoder;

/**
 * The short form in which a window keeps an ExecutionReport on an order that has no stop price. It has only what the
 * window does not know by itself, and each quantity in 32 bits. So the engine writes fewer lines of the cache for a
 * report. The form is in memory only: snapshots and clients get the report as it was.
 */
public final class UsualReport
{
    /** The length of the fixed fields that this form knows. A report with any other length is kept whole. */
    public static final int BLOCK_LENGTH = 149;

    /** Where the client order ids begin in a report, header included. */
    static final int IDS_AT = MessageHeaderEncoder.ENCODED_LENGTH + BLOCK_LENGTH;

    /** Bytes of the short form, without the ids. */
    static final int BYTES = 96;

    // From the lowest byte up: the report's length, its version, the liquidity, the account in four bytes, and the
    // participant's lowest byte.
    private static final int MIXED = 0;
    private static final int EVENT_SEQ = 8;
    private static final int TIME = 16;
    // A trade answers no command, and no other report has a match id.
    private static final int CLIENT_SEQ_OR_MATCH_ID = 24;
    private static final int ORDER_ID = 32;
    private static final int PRICE = 40;
    private static final int ORDER_AND_CUM_QTY = 48;
    private static final int LAST_AND_LEAVES_QTY = 56;
    // A price has five bytes. The participant's other three lie above it.
    private static final int LAST_PX = 64;
    private static final int FEE = 72;
    private static final int INSTRUMENT_TO_STATUS = 80;
    private static final int KIND_AND_EPOCH = 88;

    private static final long BYTE = 0xFF;
    private static final long INT = 0xFFFF_FFFFL;
    private static final long HEADER_WITHOUT_VERSION =
        BLOCK_LENGTH | (long)ExecutionReportEncoder.TEMPLATE_ID << 16 | (long)ExecutionReportEncoder.SCHEMA_ID << 32;

    private UsualReport()
    {
    }

    /** Whether a record is of this form. The first word of any other has only the report's length. */
    static boolean isAt(final byte[] records, final int at)
    {
        return 0 != (Words.get(records, at + MIXED) & ~BYTE);
    }

    /** Writes the short form of a report and 24 bytes of its ids. The caller has checked the bounds of both. */
    static void pack(final byte[] report, final long offset, final int length, final byte[] records, final long at)
    {
        final long body = offset + MessageHeaderEncoder.ENCODED_LENGTH;
        // Words are read where the encoder wrote them, which the processor answers without asking the cache.
        final long participant = Words.get(report, body + participantIdEncodingOffset());
        Words.put(records, at + MIXED, length | Words.get(report, offset) >>> 48 << 8 |
            (report[(int)body + liquidityEncodingOffset()] & BYTE) << 16 |
            Words.get(report, body + accountIdEncodingOffset()) << 24 |
            participant << 56);
        Words.put(records, at + EVENT_SEQ, Words.get(report, body + eventSeqEncodingOffset()));
        Words.put(records, at + TIME, Words.get(report, body + timeNsEncodingOffset()));
        Words.put(records, at + CLIENT_SEQ_OR_MATCH_ID,
            Words.get(report, body + clientSeqEncodingOffset()) | Words.get(report, body + matchIdEncodingOffset()));
        Words.put(records, at + ORDER_ID, Words.get(report, body + orderIdEncodingOffset()));
        Words.put(records, at + PRICE, Words.get(report, body + priceTicksEncodingOffset()));
        Words.put(records, at + ORDER_AND_CUM_QTY, Words.get(report, body + orderQtyLotsEncodingOffset()) |
            Words.get(report, body + cumQtyLotsEncodingOffset()) << 32);
        Words.put(records, at + LAST_AND_LEAVES_QTY, Words.get(report, body + lastQtyLotsEncodingOffset()) |
            Words.get(report, body + leavesQtyLotsEncodingOffset()) << 32);
        Words.put(records, at + LAST_PX,
            Words.get(report, body + lastPxTicksEncodingOffset()) | participant >>> 8 << 40);
        Words.put(records, at + FEE, Words.get(report, body + feeMinorEncodingOffset()));
        Words.put(records, at + INSTRUMENT_TO_STATUS, Words.get(report, body + instrumentIdEncodingOffset()));
        Words.put(records, at + KIND_AND_EPOCH, Words.getUnsignedInt(report, body + sideEncodingOffset()) |
            Words.get(report, body + epochEncodingOffset() - Integer.BYTES) & ~INT);
        Words.put(records, at + BYTES, Words.get(report, offset + IDS_AT));
        Words.put(records, at + BYTES + Long.BYTES, Words.get(report, offset + IDS_AT + Long.BYTES));
        Words.put(records, at + BYTES + 2 * Long.BYTES, Words.get(report, offset + IDS_AT + 2 * Long.BYTES));
    }

    /** Writes the report's header and fixed fields again, to the beginning of an array. */
    static void unpack(
        final byte[] records, final int at, final long reportSeq, final int senderId, final int connectionId,
        final byte[] report)
    {
        final int body = MessageHeaderEncoder.ENCODED_LENGTH;
        final long mixed = Words.get(records, at + MIXED);
        final long liquidity = mixed >>> 16 & BYTE;
        final boolean isTrade = Liquidity.NULL_VAL.value() != liquidity;
        final long clientSeqOrMatchId = Words.get(records, at + CLIENT_SEQ_OR_MATCH_ID);
        final long orderAndCumQty = Words.get(records, at + ORDER_AND_CUM_QTY);
        final long lastAndLeavesQty = Words.get(records, at + LAST_AND_LEAVES_QTY);
        final long lastPx = Words.get(records, at + LAST_PX);
        final long kindAndEpoch = Words.get(records, at + KIND_AND_EPOCH);

        // In the order of the fields, as a word may reach into the next one.
        Words.put(report, 0, HEADER_WITHOUT_VERSION | (mixed >>> 8 & BYTE) << 48);
        Words.put(report, body + eventSeqEncodingOffset(), Words.get(records, at + EVENT_SEQ));
        Words.put(report, body + timeNsEncodingOffset(), Words.get(records, at + TIME));
        Words.put(report, body + reportSeqEncodingOffset(), reportSeq);
        Words.put(report, body + clientSeqEncodingOffset(), isTrade ? 0 : clientSeqOrMatchId);
        Words.put(report, body + participantIdEncodingOffset(),
            mixed >>> 56 | lastPx >>> 40 << 8 | (long)connectionId << 32);
        Words.put(report, body + accountIdEncodingOffset(), mixed >>> 24 & INT);
        Words.put(report, body + orderIdEncodingOffset(), Words.get(records, at + ORDER_ID));
        Words.put(report, body + matchIdEncodingOffset(), isTrade ? clientSeqOrMatchId : 0);
        Words.put(report, body + priceTicksEncodingOffset(), Words.get(records, at + PRICE));
        Words.put(report, body + orderQtyLotsEncodingOffset(), orderAndCumQty & INT);
        Words.put(report, body + lastPxTicksEncodingOffset(), lastPx & Limits.PRICE_TICKS_MAX);
        Words.put(report, body + lastQtyLotsEncodingOffset(), lastAndLeavesQty & INT);
        Words.put(report, body + cumQtyLotsEncodingOffset(), orderAndCumQty >>> 32);
        Words.put(report, body + leavesQtyLotsEncodingOffset(), lastAndLeavesQty >>> 32);
        Words.put(report, body + instrumentIdEncodingOffset(), Words.get(records, at + INSTRUMENT_TO_STATUS));
        Words.put(report, body + sideEncodingOffset(), kindAndEpoch & INT);
        Words.put(report, body + feeMinorEncodingOffset(), Words.get(records, at + FEE));
        Words.put(report, body + stopPriceTicksEncodingOffset(), 0);
        Words.put(report, body + liquidityEncodingOffset(), liquidity);
        Words.put(report, body + senderIdEncodingOffset(), senderId | kindAndEpoch & ~INT);
    }
}
