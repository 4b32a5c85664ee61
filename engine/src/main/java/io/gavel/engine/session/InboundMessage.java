package io.gavel.engine.session;

import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.table.Words;
import io.gavel.schema.*;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.FixWire;
import io.gavel.venue.FundsCodes;
import io.gavel.venue.Reach;
import io.gavel.venue.Retries;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.Symbols;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/**
 * Finds which message has come in, and whether it is <i>whole</i>: of the right length for its kind. No byte is
 * trusted.
 */
public final class InboundMessage
{
    /** What a message is about: nothing that the venue knows, a sequenced command, a session's first, or a question. */
    public enum Kind
    {
        UNKNOWN, ORDER, ADMIN, RESUME, QUERY
    }

    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    // More than a replace with the longest ids that its two length bytes can claim.
    private static final int READ_BYTES = 640;
    private static final int FORMS = 64;
    private static final int CLAIMS_MAX = 2;
    private static final int PAGE_BYTES = 4_096;
    private static final int LINE_BYTES = 64;
    // Fields are compared in runs of this length. Every version of an order or a replace has as many optional bytes.
    private static final int RUN_BYTES = 3 * Long.BYTES;

    // By the lowest bits of the template id, so that orders, cancels, replaces and batches each keep theirs.
    private final MessageForm[] forms = new MessageForm[FORMS];
    // Takes the beginning of a message that is on the heap, or too near to the end of its buffer.
    private final UnsafeBuffer copy = new UnsafeBuffer(BufferUtil.allocateDirectAligned(READ_BYTES, LINE_BYTES));
    // Of the message or its copy: READ_BYTES may be read from there. A read by address takes a tenth of the
    // instructions of one from a buffer.
    private long address = copy.addressOffset();
    private final UnsafeBuffer route = new UnsafeBuffer(0, 0);
    private DirectBuffer buffer;
    private MessageForm form;
    private int bodyOffset;
    private int bodyLength;
    private boolean isLengthRight;
    // 0 if the message names nobody.
    private int onBehalfOf;
    private long deadlineNs;
    private int claims;
    // In the buffer; 0 if the command has no origin.
    private int originOffset;
    private int attempt;
    private int readPageEnd;
    // Keeps the compiler from leaving the reads out. The value has no meaning.
    private int readSum;

    /** Stands for an empty message. */
    public InboundMessage()
    {
        Arrays.setAll(forms, (i) -> new MessageForm());
        form = forms[0].of(0, SchemaVersion.NEWEST);
    }

    /** Looks at a message of any length, bytes, and of any version that this build knows. */
    public void wrap(final DirectBuffer source, final int offset, final int length)
    {
        wrap(source, offset, length, SchemaVersion.NEWEST);
    }

    /** Looks at a message as a build does whose newest version is the one in force. */
    public void wrap(final DirectBuffer source, final int offset, final int length, final SchemaVersion inForce)
    {
        if (null == source.byteArray() && offset >= 0 && offset <= source.capacity() - READ_BYTES)
        {
            address = source.addressOffset() + offset;
            readAhead(source, offset);
        }
        else
        {
            copy.putBytes(0, source, offset, Math.max(0, Math.min(length, READ_BYTES)));
            address = copy.addressOffset();
        }
        final long header = length < HEADER ? 0 : field(-HEADER);
        form = forms[(int)(header >>> 16) & forms.length - 1].of(header, inForce);
        buffer = source;
        bodyOffset = offset + HEADER;
        bodyLength = length - HEADER;
        onBehalfOf = 0;
        deadlineNs = 0;
        claims = 0;
        originOffset = 0;
        attempt = 0;
        isLengthRight = RejectReason.NONE == form.reason && readTail(end());
    }

    // The next messages follow in the log, and are not in the caches. A processor does not read ahead into another page
    // of memory by itself. So the first message of a page reads all of it, and waits for its lines together.
    // It also reads one line of the next page, whose place in memory the processor looks up meanwhile.
    private void readAhead(final DirectBuffer log, final int offset)
    {
        final int pageEnd = offset | PAGE_BYTES - 1;
        if (pageEnd != readPageEnd)
        {
            final long end = address - offset + Math.min(pageEnd + (long)LINE_BYTES, log.capacity());
            int sum = 0;
            for (long at = address; at < end; at += LINE_BYTES)
            {
                sum ^= UnsafeApi.getByte(at);
            }
            readSum = sum;
            readPageEnd = pageEnd;
        }
    }

    // Reads the optional tail, and gives whether the message is whole. All that follows the claims is shorter than a
    // claim.
    private boolean readTail(final int from)
    {
        if (from >= bodyLength)
        {
            return from == bodyLength;
        }
        if (form.mayHaveClaims && bodyLength - from >= Symbols.CLAIM_LENGTH)
        {
            return 0 == originOffset && readClaim(from);
        }
        final int last = 1 == (bodyLength - from) % Integer.BYTES ? buffer.getByte(bodyOffset + bodyLength - 1) : 0;
        attempt = last > 0 && last <= form.attemptMax ? last : 0;
        final int end = bodyLength - (attempt >= FundsCodes.FIRST_TRY ? 1 + Long.BYTES : attempt);
        // Zeros are what lies behind a frame whose length is wrong: they are no deadline, and name nobody.
        deadlineNs = form.mayHaveDeadline && end - from >= Long.BYTES ?
            buffer.getLong(bodyOffset + from, ByteOrder.LITTLE_ENDIAN) : 0;
        final int at = deadlineNs > 0 ? from + Long.BYTES : from;
        onBehalfOf = end == at + Integer.BYTES && Kind.RESUME != form.kind ?
            buffer.getInt(bodyOffset + at, ByteOrder.LITTLE_ENDIAN) : 0;
        return end == at || 0 != onBehalfOf;
    }

    private boolean readClaim(final int from)
    {
        final int mark = buffer.getInt(bodyOffset + from, ByteOrder.LITTLE_ENDIAN);
        if (FixWire.ORIGIN_MARK == mark && form.mayHaveOrigin)
        {
            originOffset = bodyOffset + from;
            final int routeLength = routeLength();
            return routeLength >= 0 && routeLength <= FixWire.ROUTE_BYTES_MAX &&
                readTail(from + FixWire.originLength(routeLength));
        }
        claims++;
        final boolean isKnown = Symbols.ASSET_MARK == mark || Symbols.INSTRUMENT_MARK == mark ||
            Retries.LOOKED_MARK == mark && form.mayClaimLook;
        return isKnown && claims <= CLAIMS_MAX && readTail(from + Symbols.CLAIM_LENGTH);
    }

    // Where the body ends by its own length fields. That may be beyond the bytes that came.
    private int end()
    {
        if (0 == form.clOrdIds)
        {
            return Kind.ADMIN == form.kind ? endOfAdminCommand() : endOfOtherMessage();
        }
        final int first = idEnd(form.blockLength);
        return 1 == form.clOrdIds ? first : idEnd(first);
    }

    private int endOfAdminCommand()
    {
        return switch (form.templateId)
        {
            case SetCalendarDecoder.TEMPLATE_ID -> groupEnd(
                groupEnd(form.blockLength, 0, SetCalendarDecoder.TransitionsDecoder.sbeBlockLength()),
                1, SetCalendarDecoder.DaysDecoder.sbeBlockLength());
            case SetDayRollDecoder.TEMPLATE_ID ->
                groupEnd(form.blockLength, 0, SetDayRollDecoder.TransitionsDecoder.sbeBlockLength());
            case TakeOverIdsDecoder.TEMPLATE_ID ->
                groupEnd(form.blockLength, 0, TakeOverIdsDecoder.EntriesDecoder.sbeBlockLength());
            case TakeOverTimersDecoder.TEMPLATE_ID ->
                groupEnd(form.blockLength, 0, TakeOverTimersDecoder.TimersDecoder.sbeBlockLength());
            case SetFeeTiersDecoder.TEMPLATE_ID ->
                groupEnd(form.blockLength, 0, SetFeeTiersDecoder.RatesDecoder.sbeBlockLength());
            case DefineFixSessionDecoder.TEMPLATE_ID, AdoptFixSessionDecoder.TEMPLATE_ID -> bytesEnd(form.blockLength);
            default -> form.blockLength;
        };
    }

    private int endOfOtherMessage()
    {
        final int at = form.blockLength;
        return switch (form.templateId)
        {
            case ApplyCopiesDecoder.TEMPLATE_ID, SaveFixSessionDecoder.TEMPLATE_ID -> bytesEnd(at);
            case ApiKeyLookupDecoder.TEMPLATE_ID -> groupEnd(at, 0, ApiKeyLookupDecoder.KeysDecoder.sbeBlockLength());
            case ReceiveFundsDecoder.TEMPLATE_ID -> groupEnd(at, 0, ReceiveFundsDecoder.RowsDecoder.sbeBlockLength());
            case ReceiveDebtsDecoder.TEMPLATE_ID -> groupEnd(at, 0, ReceiveDebtsDecoder.DebtsDecoder.sbeBlockLength());
            case ReceiveVolumesDecoder.TEMPLATE_ID ->
                groupEnd(at, 0, ReceiveVolumesDecoder.VolumesDecoder.sbeBlockLength());
            default -> at;
        };
    }

    // Of bytes with their length in front. Beyond the body where they do not fit.
    private int bytesEnd(final int at)
    {
        final int length =
            at + Integer.BYTES > bodyLength ? -1 : buffer.getInt(bodyOffset + at, ByteOrder.LITTLE_ENDIAN);
        return length < 0 || length > bodyLength ? Integer.MAX_VALUE / 2 : at + Integer.BYTES + length;
    }

    private int idEnd(final int at)
    {
        return at + 1 + (at < bodyLength ? (int)field(at) & 0xFF : 0);
    }

    // Beyond the body where the group does not fit or its rows are of another length.
    private int groupEnd(final int at, final int group, final int newestRowLength)
    {
        final int rowLength = form.version.rowLength(form.schemaId, form.templateId, group, newestRowLength);
        final int rowsAt = at + GroupSizeEncodingDecoder.ENCODED_LENGTH;
        if (rowsAt > bodyLength ||
            rowLength != (buffer.getShort(bodyOffset + at, ByteOrder.LITTLE_ENDIAN) & 0xFFFF))
        {
            return Integer.MAX_VALUE / 2;
        }
        return rowsAt + rowLength * (buffer.getShort(bodyOffset + at + 2, ByteOrder.LITTLE_ENDIAN) & 0xFFFF);
    }

    /** Has a decoder read the fields of the message, which was found whole. */
    public <T extends MessageDecoderFlyweight> T decode(final T decoder)
    {
        decoder.wrap(buffer, bodyOffset, form.blockLength, version());
        return decoder;
    }

    /** The participant for whom a whole message is, who may not be there; the sender where it names none. */
    public int onBehalfOf(final int senderId)
    {
        return 0 != onBehalfOf ? onBehalfOf : senderId;
    }

    /**
     * Whether a whole command has an <i>envelope</i> behind its fields: the participant for whom a gateway sends it, a
     * deadline, claims of the symbols that its sender expects behind its ids, or an origin.
     */
    public boolean hasEnvelope()
    {
        return 0 != (deadlineNs | onBehalfOf | claims | originOffset);
    }

    /** Whether the message is a trader's or an admin command, and can be decoded. */
    public boolean isWholeCommand()
    {
        return isLengthRight && (Kind.ORDER == form.kind || Kind.ADMIN == form.kind);
    }

    /** Whether the message is a certain command of a trader. Admin commands use the same template ids. */
    public boolean isTradingCommand(final int templateId)
    {
        return Kind.ORDER == form.kind && templateId == form.templateId;
    }

    /** Whether a command ends with the byte by which its sender says that he has gathered what funds there are. */
    public boolean isFunded()
    {
        return 1 == attempt || FundsCodes.LAST_TRY == attempt;
    }

    /** Whether an order says which try it is. Only a sender that brings funds from other clusters does that. */
    public boolean isNumberedTry()
    {
        return 0 != attempt;
    }

    /** Which try an order is, as one of {@link FundsCodes}; below those where it does not say. */
    public int attempt()
    {
        return attempt;
    }

    /** Of an order that says which try it is: the event since which it has waited at its sender, or 0. */
    public long waitsSinceSeq()
    {
        return buffer.getLong(bodyOffset + bodyLength - 1 - Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    /** A whole message with its header, and without what follows it. */
    public byte[] bytes()
    {
        final byte[] bytes = new byte[HEADER + end()];
        buffer.getBytes(bodyOffset - HEADER, bytes);

        return bytes;
    }

    public boolean hasClaims()
    {
        return 0 != claims;
    }

    /** Whether a claim of a whole command has an id whose symbol has gone to another. */
    public boolean namesFormerBearer(final SymbolTable assets, final SymbolTable instruments)
    {
        boolean isFormer = false;
        for (int i = 0; i < claims; i++)
        {
            final int at = bodyOffset + end() + i * Symbols.CLAIM_LENGTH;
            final int mark = buffer.getInt(at, ByteOrder.LITTLE_ENDIAN);
            if (Retries.LOOKED_MARK == mark)
            {
                continue;
            }
            final SymbolTable table = Symbols.ASSET_MARK == mark ? assets : instruments;
            final int id = buffer.getInt(at + Integer.BYTES, ByteOrder.LITTLE_ENDIAN);
            final int bearerId = table.newestId(buffer, at + 2 * Integer.BYTES);
            isFormer |= 0 != bearerId && table.ids().has(id) && !table.symbol(id).equals(table.symbol(bearerId));
        }
        return isFormer;
    }

    /** The log time up to which a whole order repeats no other, as its sender claims. Without a claim, for ever. */
    public long lookedUpToNs()
    {
        for (int i = 0; i < claims; i++)
        {
            final int at = bodyOffset + end() + i * Symbols.CLAIM_LENGTH;
            if (Retries.LOOKED_MARK == buffer.getInt(at, ByteOrder.LITTLE_ENDIAN))
            {
                return buffer.getLong(at + Retries.LOOKED_TIME_OFFSET, ByteOrder.LITTLE_ENDIAN);
            }
        }
        return Long.MAX_VALUE;
    }

    /** Whether a whole command says from which FIX session it comes. Only then do the next four methods work. */
    public boolean hasOrigin()
    {
        return 0 != originOffset;
    }

    public long originKey()
    {
        return buffer.getLong(originOffset + FixWire.KEY_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    public long originOwner()
    {
        return buffer.getLong(originOffset + FixWire.OWNER_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    public int routeLength()
    {
        return buffer.getInt(originOffset + FixWire.ROUTE_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Its route, in a view that is valid until the next call. */
    public DirectBuffer route()
    {
        route.wrap(buffer, originOffset + FixWire.ROUTE_OFFSET, routeLength());
        return route;
    }

    /** Whether a whole command has a deadline that lies before a log time. */
    public boolean isLate(final long nowNs)
    {
        return 0 != deadlineNs && deadlineNs < nowNs;
    }

    /** Log time; 0 for none. */
    public long deadlineNs()
    {
        return deadlineNs;
    }

    /** What the message is about: UNKNOWN where it can't be told. */
    public Kind kind()
    {
        return form.kind;
    }

    /** Whether the message can be decoded: NONE, MALFORMED_COMMAND or UNSUPPORTED_VERSION. */
    public RejectReason reason()
    {
        return isLengthRight ? RejectReason.NONE :
            RejectReason.NONE == form.reason ? RejectReason.MALFORMED_COMMAND : form.reason;
    }

    public int templateId()
    {
        return form.templateId;
    }

    /** Which command a message of the kind ADMIN is. */
    public AdminCommand adminCommand()
    {
        return AdminCommand.of(form.templateId);
    }

    /** Where a whole admin command takes effect on a venue with shards. */
    public Reach reach()
    {
        return adminCommand().reach(buffer, bodyOffset);
    }

    /** The version of a whole message. */
    public int version()
    {
        return form.version.number();
    }

    /** The length of the message's fixed fields. */
    public int blockLength()
    {
        return form.blockLength;
    }

    /** Eight bytes of a whole command on orders, from a field's offset on. The caller masks a shorter field. */
    public long field(final int fieldOffset)
    {
        assert fieldOffset >= -HEADER && HEADER + fieldOffset + Long.BYTES <= READ_BYTES;
        return Words.littleEndian(UnsafeApi.getLong(address + HEADER + fieldOffset));
    }

    /** Whether the fixed fields of a whole command end at an offset, or are those of a model from there on. */
    public boolean hasFieldsFrom(final int fieldOffset, final byte[] model)
    {
        if (fieldOffset == form.blockLength)
        {
            return true;
        }
        // Where less than a run follows, this takes in bytes before it, and may say false.
        final int last = Objects.checkFromIndexSize(form.blockLength - RUN_BYTES, RUN_BYTES, model.length);
        // Three runs cover what most clients send, and the compiler makes a loop expensive to enter.
        long differences = differences(Math.min(fieldOffset, last), model) |
            differences(Math.min(fieldOffset + RUN_BYTES, last), model) | differences(last, model);
        for (int at = fieldOffset + 2 * RUN_BYTES; at < last; at += RUN_BYTES)
        {
            differences |= differences(at, model);
        }
        return 0 == differences;
    }

    private long differences(final long at, final byte[] model)
    {
        return difference(at, model) | difference(at + Long.BYTES, model) | difference(at + 2 * Long.BYTES, model);
    }

    private long difference(final long at, final byte[] model)
    {
        assert at >= 0 && HEADER + at + Long.BYTES <= READ_BYTES;
        return Words.littleEndian(UnsafeApi.getLong(address + HEADER + at)) ^ Words.get(model, at);
    }

    /** Takes the client order id at an offset in the body of a whole command, and gives the offset behind it. */
    public int readClOrdId(final int at, final long salt, final ClOrdId into)
    {
        final long bytes = field(at);
        final int length = (int)bytes & 0xFF;
        if (length < Long.BYTES)
        {
            into.readShort(bytes, salt);
        }
        else
        {
            into.read(buffer, bodyOffset + at, salt);
        }
        return at + 1 + length;
    }

    /** Offset behind the fixed fields that the message had in its first version. */
    public int fieldsEnd()
    {
        return bodyOffset + SchemaVersion.firstBlockLength(form.schemaId, form.templateId, form.blockLength);
    }

    /** The instrument that chooses the shard of an admin command; 0 where none does. */
    public int adminInstrumentId()
    {
        return adminCommand().instrumentId(buffer, bodyOffset);
    }

    /** The field by which an answer refers to the message: clientSeq, or correlationId. */
    public long firstField()
    {
        return hasFirstField() ? field(form.firstFieldOffset) : 0;
    }

    /** The sequence number of a whole command, which is always its first field. */
    public long clientSeq()
    {
        return field(0);
    }

    /** Whether the message is long enough for {@link #firstField()}, and so can be answered. */
    public boolean hasFirstField()
    {
        return Kind.UNKNOWN != form.kind && bodyLength >= form.firstFieldOffset + Long.BYTES;
    }
}
