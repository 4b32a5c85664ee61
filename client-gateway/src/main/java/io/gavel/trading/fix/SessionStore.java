package io.gavel.trading.fix;

import io.gavel.format.Boot;
import io.gavel.format.Directories;
import io.gavel.gateway.projection.Retention;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2ObjectHashMap;
import quickfix.MessageStore;
import quickfix.MessageUtils;
import quickfix.SystemTime;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static io.gavel.trading.fix.SessionDefinition.expect;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * What one gateway remembers of a session: its numbers, sent messages, unanswered requests and open orders. Nothing
 * counts before {@link #commit}, so they always agree. It is a cache. It is whole after a killed process, and the
 * {@link SessionJournal} says whether it may be trusted. For one thread.
 *
 * <p>A record is a row of changes. Each has a letter, a number and a text.
 */
final class SessionStore implements MessageStore, AutoCloseable
{
    private static final String DIRECTORY = "stores";
    private static final Retention NEW_STORE = new Retention(30, 1L << 30);
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final long THIS_BOOT = UUID.nameUUIDFromBytes(Boot.ID.getBytes(ISO_8859_1)).getMostSignificantBits();
    private static final char MARK = 'N';
    private static final char MESSAGE = 'M';
    private static final char REQUEST = 'R';
    private static final char ANSWERED = 'A';
    private static final char ORDER = 'O';
    private static final char ORDER_ENDED = 'E';

    private final Clock clock;
    private final Retention retention;
    private final StoreLock lock;
    private final Segments segments;
    // By their ordinals.
    private final long[] values = new long[Mark.values().length];
    private final Set<Mark> marks = EnumSet.noneOf(Mark.class);
    private final Set<Mark> changed = EnumSet.noneOf(Mark.class);
    private final Map<Long, String> requests = new LinkedHashMap<>();
    private final Long2ObjectHashMap<Route> orders = new Long2ObjectHashMap<>();
    private final ByteBuf record = Segments.clear(Unpooled.buffer());
    // As of the last commit.
    private int firstUnwrittenSeqNum;
    private boolean mustBeginFile;
    private int resets;
    private long messages;

    /** The numbers that are kept; each is 0 at first. Files have their names. */
    enum Mark
    {
        SENT_SEQ_NUM, RECEIVED_SEQ_NUM, RESET_MS,
        /** Tells whether version and CompIDs are those of the stored messages. */
        SESSION_ID_HASH,
        /** SendingTime of the last signed Logon. */
        SIGNED_MS,
        /** The ids of the last request, and of the last one before the reset. */
        REQUEST_ID, RESET_REQUEST_ID,
        /** The reports up to this event were sent. */
        REPORTED_SEQ,
        /** Reports up to this event may have been sent before. */
        REPLAYED_SEQ,
        /** The store may lack orders of the session that were placed up to this log time. */
        ADOPTED_NS,
        /** The events of some of its orders don't name the session. None was placed after this log time. */
        UNNAMED_NS,
        /** The venue and the epoch that the events above are of, and the last event before that epoch. */
        VENUE_ID, EPOCH, EPOCH_AFTER_SEQ,
        /** The name by which the log knows this store. Missing until the store has been in the log. */
        CACHE_ID,
        /** After a takeover: the former owner may have read the broker's messages up to this number. */
        RESENT_SEQ_NUM,
        /** Messages up to this number are not kept. */
        GONE_SEQ_NUM,
        /** 1 for a store of a release that deleted nothing. The default limits don't apply to it. */
        KEEPS_ALL,
        /** The machine's boot in which it was written. */
        BOOT,
        /** When its newest file was begun, and last written. */
        BEGUN_MS, WRITTEN_MS
    }

    SessionStore(final Path fixDirectory, final SessionDefinition session) throws IOException
    {
        this(directory(fixDirectory, session), Clock.systemUTC(), Retention.DEFAULT);
    }

    /** Takes over the store of an earlier release, if there is one. Fails where another connection has the session. */
    SessionStore(final Path directory, final Clock clock, final Retention retention) throws IOException
    {
        this.clock = clock;
        this.retention = retention;
        final ReleasedStore released = new ReleasedStore(directory);
        released.inspect();
        lock = new StoreLock(Directories.create(directory));
        try
        {
            segments = new Segments(directory);
            load(released);
        }
        catch (final IOException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    // A CompID that is given to another participant must not bring the messages of the first along.
    static Path directory(final Path fixDirectory, final SessionDefinition session)
    {
        return fixDirectory.resolve(DIRECTORY).resolve(session.compId)
            .resolve((session.isDropCopy ? "drop-copy-" : "orders-") + session.participantId);
    }

    /** What the folders of all sessions hold: the directories of stores, and the files of earlier releases. */
    static List<Path> entries(final Path fixDirectory) throws IOException
    {
        final List<Path> all = new ArrayList<>();
        final Path stores = fixDirectory.resolve(DIRECTORY);
        for (final Path session : Files.isDirectory(stores) ? Directories.entries(stores) : List.<Path>of())
        {
            all.addAll(Files.isDirectory(session) ? Directories.entries(session) : List.of());
        }
        return all;
    }

    /** Refuses a store of an unknown format version. */
    static void inspect(final Path fixDirectory) throws IOException
    {
        for (final Path entry : entries(fixDirectory))
        {
            if (Files.isDirectory(entry))
            {
                Segments.inspect(entry);
            }
            else if (ReleasedStore.isOne(entry))
            {
                ReleasedStore.of(entry).inspect();
            }
        }
    }

    private void load(final ReleasedStore released) throws IOException
    {
        if (released.exists())
        {
            clear();
            released.moveTo(this);
            return;
        }
        final boolean isIntact = segments.open(this::replay);
        firstUnwrittenSeqNum = getNextSenderMsgSeqNum();
        if (!isIntact)
        {
            set(Mark.BOOT, 0);
            commit();
        }
        else if (marks.isEmpty())
        {
            set(Mark.BOOT, THIS_BOOT);
        }
    }

    private void replay(final ByteBuf from)
    {
        while (from.isReadable())
        {
            final char kind = (char)from.readByte();
            final long number = from.readLong();
            final String text = from.readCharSequence(from.readInt(), ISO_8859_1).toString();
            switch (kind)
            {
                case MARK -> put(Mark.valueOf(text), number);
                case REQUEST -> requests.put(number, text);
                case ANSWERED -> requests.remove(number);
                case ORDER -> orders.put(number, text.isEmpty() ? Route.NONE : new Route(text));
                case ORDER_ENDED -> orders.remove(number);
                default -> expect(kind == MESSAGE, "the store has a change of the unknown kind " + kind);
            }
        }
    }

    private void write(final char kind, final long number, final String text)
    {
        final byte[] bytes = text.getBytes(ISO_8859_1);
        record.writeByte(kind).writeLong(number).writeInt(bytes.length).writeBytes(bytes);
    }

    /** False after a boot of the machine, as its last changes may not have reached the disk. */
    boolean isWhole()
    {
        return get(Mark.BOOT) == THIS_BOOT;
    }

    /** Its owner has made up for what it may lack. */
    void markWhole() throws IOException
    {
        segments.dropDamaged();
        set(Mark.BOOT, THIS_BOOT);
    }

    /** Forgets everything. */
    void clear()
    {
        marks.clear();
        Arrays.fill(values, 0);
        changed.clear();
        requests.clear();
        orders.clear();
        dropMessages();
        set(Mark.BOOT, THIS_BOOT);
    }

    private void dropMessages()
    {
        Segments.clear(record);
        firstUnwrittenSeqNum = 1;
        mustBeginFile = true;
        set(Mark.GONE_SEQ_NUM, 0);
    }

    boolean has(final Mark mark)
    {
        return marks.contains(mark);
    }

    long get(final Mark mark)
    {
        return values[mark.ordinal()];
    }

    void set(final Mark mark, final long value)
    {
        put(mark, value);
        changed.add(mark);
    }

    private void put(final Mark mark, final long value)
    {
        values[mark.ordinal()] = value;
        marks.add(mark);
    }

    void raise(final Mark mark, final long value)
    {
        set(mark, Math.max(get(mark), value));
    }

    /** Raises a mark of log time to the present. */
    void raiseToNow(final Mark mark)
    {
        raise(mark, ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant()));
    }

    long addRequest(final String text)
    {
        final long id = get(Mark.REQUEST_ID) + 1;
        set(Mark.REQUEST_ID, id);
        putRequest(id, text);
        return id;
    }

    void putRequest(final long id, final String text)
    {
        requests.put(id, text);
        write(REQUEST, id, text);
    }

    void removeRequest(final long id)
    {
        requests.remove(id);
        write(ANSWERED, id, "");
    }

    /** Those without an answer, oldest first. */
    List<Map.Entry<Long, String>> requests()
    {
        return requests.entrySet().stream().map(each -> Map.entry(each.getKey(), each.getValue())).toList();
    }

    /** The broker's messages up to this number are all answered. */
    int answeredSeqNum()
    {
        return requests.entrySet().stream().filter(each -> each.getKey() > get(Mark.RESET_REQUEST_ID)).findFirst()
            .map(oldest -> Integer.parseInt(MessageUtils.getStringField(oldest.getValue(), MsgSeqNum.FIELD)) - 1)
            .orElse((int)get(Mark.RECEIVED_SEQ_NUM));
    }

    /** Adds an open order of the session, or gives it another route. */
    void putOrder(final long orderId, final Route route)
    {
        if (!route.equals(orders.put(orderId, route)))
        {
            write(ORDER, orderId, route.fields());
        }
    }

    void removeOrder(final long orderId)
    {
        if (orders.remove(orderId) != null)
        {
            write(ORDER_ENDED, orderId, "");
        }
    }

    boolean hasOrder(final long orderId)
    {
        return orders.containsKey(orderId);
    }

    Route route(final long orderId)
    {
        return orders.getOrDefault(orderId, Route.NONE);
    }

    /** Messages up to this number are not kept. */
    int goneSeqNum()
    {
        return Math.max((int)get(Mark.GONE_SEQ_NUM), mustBeginFile ? 0 : segments.firstSeqNum() - 1);
    }

    /** How often the numbers were reset since it was opened. */
    int resets()
    {
        return resets;
    }

    /** How many it has stored since it was opened. */
    long messages()
    {
        return messages;
    }

    /** Hands all changes to the operating system. */
    void commit() throws IOException
    {
        // Whatever changes anything else also moves a mark.
        if (changed.isEmpty())
        {
            return;
        }
        final long nowMs = clock.millis();
        final long writtenMs = get(Mark.WRITTEN_MS);
        set(Mark.WRITTEN_MS, nowMs);
        if (mustBeginFile || segments.isFull() || nowMs - get(Mark.BEGUN_MS) > DAY_MS)
        {
            set(Mark.BEGUN_MS, nowMs);
            marks.forEach(mark -> write(MARK, get(mark), mark.name()));
            requests.forEach((id, text) -> write(REQUEST, id, text));
            orders.forEachLong((orderId, route) -> write(ORDER, orderId, route.fields()));
            segments.begin(record, firstUnwrittenSeqNum, writtenMs);
        }
        else
        {
            changed.forEach(mark -> write(MARK, get(mark), mark.name()));
            segments.append(record);
        }
        segments.trim(retention.orElse(NEW_STORE, get(Mark.KEEPS_ALL) == 0), nowMs);
        Segments.clear(record);
        changed.clear();
        firstUnwrittenSeqNum = getNextSenderMsgSeqNum();
        mustBeginFile = false;
    }

    /** The same, but returns only once all is on disk. */
    void sync() throws IOException
    {
        commit();
        segments.sync();
    }

    @Override
    public boolean set(final int seqNum, final String message)
    {
        final String type = MessageUtils.getStringField(message, MsgType.FIELD);
        keep(seqNum, type, ByteBuffer.wrap(message.getBytes(ISO_8859_1)));
        return true;
    }

    /** Takes the message with the next number. */
    void addMessage(final String type, final ByteBuffer message)
    {
        keep(getNextSenderMsgSeqNum(), type, message);
        incrNextSenderMsgSeqNum();
    }

    /** Session messages and prices are not kept: a resend fills their gap. */
    private void keep(final int seqNum, final String type, final ByteBuffer message)
    {
        if (!MessageUtils.isAdminMessage(type) && !MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH.equals(type) &&
            !MsgType.MARKET_DATA_INCREMENTAL_REFRESH.equals(type))
        {
            record.writeByte(MESSAGE).writeLong(seqNum).writeInt(message.remaining())
                .writeBytes(message.array(), message.position(), message.remaining());
            messages++;
        }
    }

    @Override
    public void get(final int first, final int last, final Collection<String> found) throws IOException
    {
        commit();
        segments.read(first, last, from ->
        {
            while (from.isReadable())
            {
                final boolean isMessage = from.readByte() == MESSAGE;
                final long seqNum = from.readLong();
                final ByteBuf text = from.readSlice(from.readInt());
                if (isMessage && seqNum >= first && seqNum <= last)
                {
                    found.add(text.toString(ISO_8859_1));
                }
            }
        });
    }

    @Override
    public int getNextSenderMsgSeqNum()
    {
        return (int)get(Mark.SENT_SEQ_NUM) + 1;
    }

    @Override
    public int getNextTargetMsgSeqNum()
    {
        return (int)get(Mark.RECEIVED_SEQ_NUM) + 1;
    }

    @Override
    public void setNextSenderMsgSeqNum(final int next)
    {
        set(Mark.SENT_SEQ_NUM, next - 1);
    }

    @Override
    public void setNextTargetMsgSeqNum(final int next)
    {
        set(Mark.RECEIVED_SEQ_NUM, next - 1);
    }

    @Override
    public void incrNextSenderMsgSeqNum()
    {
        set(Mark.SENT_SEQ_NUM, getNextSenderMsgSeqNum());
    }

    @Override
    public void incrNextTargetMsgSeqNum()
    {
        set(Mark.RECEIVED_SEQ_NUM, getNextTargetMsgSeqNum());
    }

    @Override
    public Date getCreationTime()
    {
        return new Date(get(Mark.RESET_MS));
    }

    @Override
    public Calendar getCreationTimeCalendar()
    {
        return SystemTime.getUtcCalendar(getCreationTime());
    }

    /** Requests, orders and the place in the events outlast a reset. */
    @Override
    public void reset()
    {
        set(Mark.SENT_SEQ_NUM, 0);
        set(Mark.RECEIVED_SEQ_NUM, 0);
        set(Mark.RESENT_SEQ_NUM, 0);
        set(Mark.RESET_REQUEST_ID, get(Mark.REQUEST_ID));
        set(Mark.RESET_MS, clock.millis());
        dropMessages();
        resets++;
    }

    @Override
    public void refresh()
    {
        // Nobody else writes while it is open.
    }

    /** Drops what is not committed, as a kill does. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(segments, lock);
    }
}
