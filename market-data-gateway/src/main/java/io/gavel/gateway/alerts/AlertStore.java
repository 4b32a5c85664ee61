package io.gavel.gateway.alerts;

import io.gavel.format.VersionFile;
import io.gavel.gateway.alerts.Condition.Kind;
import io.gavel.gateway.book.OutsideListings;
import net.openhft.chronicle.map.ChronicleMap;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Alerts and triggers in memory-mapped files, as they are at each moment: what a killed process had written is there.
 *
 * <p>A value that changes keeps its length, and differs in its first eight bytes only. So a process that is killed
 * while it writes leaves the old value or the new one, and the files need no checksums, by which such a value would be
 * lost.
 *
 * <p>A power cut can drop any of the pages that {@link AlertSync} has not synced yet. The store then goes on with the
 * entries that are whole.
 */
final class AlertStore implements AutoCloseable
{
    /** The newest triggers that are kept. */
    static final int TRIGGERS_MAX = 1 << 18;
    /** Triggers whose webhooks may be pending. */
    static final int PENDING_MAX = 1 << 18;

    /** Bytes of a usual alert. */
    static final int ALERT_LENGTH = 72;

    /** Room for the newest triggers, and for older ones whose webhooks are pending. */
    static final int TRIGGER_ROOM = TRIGGERS_MAX + PENDING_MAX + 1;

    private static final Logger LOGGER = System.getLogger(AlertStore.class.getName());
    private static final int VERSION = 1;
    private static final String ALERTS_FILE = "alerts.dat";
    private static final String TRIGGERS_FILE = "triggers.dat";
    private static final String POSITION_FILE = "alerts.position";
        private static final int TRIGGER_LENGTH = 256;
    private static final int INSTRUMENTS_MAX = 65_536;
    private static final String SEPARATOR = "\n";

    private static final int EVENT_SEQ = 0;
    private static final int ALERT_ID = 8;
    private static final int TRIGGER_ID = 16;
    private static final int ALERTS_MAX = 24;
    private static final int TIME_NS = 32;
    private static final int ALERTS = 40;
    private static final int TRIGGERS = 48;
    private static final int LAST_TICKS = 56;

    private final FileChannel positionChannel;
    private final MappedByteBuffer positionFile;
    private final UnsafeBuffer position;
    private final Path directory;
    private final int alertsMax;
    private final int triggerRoom;
    private AlertSync sync;
    private ChronicleMap<Long, byte[]> alerts;
    private ChronicleMap<Long, byte[]> triggers;

    /**
     * Takes a directory; {@link #open()} comes next, on the thread that uses the rest.
     *
     * @param alertsMax that there is room for, the same each time.
     * @throws IOException where they can't be used.
     */
    AlertStore(final Path directory, final int alertsMax, final int triggerRoom) throws IOException
    {
        this.directory = directory;
        this.alertsMax = alertsMax;
        this.triggerRoom = triggerRoom;
        versionFile(directory).mark();
        positionChannel = FileChannel.open(directory.resolve(POSITION_FILE), StandardOpenOption.CREATE,
            StandardOpenOption.READ, StandardOpenOption.WRITE);
        try
        {
            positionFile = positionChannel.map(
                FileChannel.MapMode.READ_WRITE, 0, LAST_TICKS + (long)Long.BYTES * (INSTRUMENTS_MAX + 1));
            position = new UnsafeBuffer(positionFile);
            if (position.getLong(ALERTS_MAX) > 0 && position.getLong(ALERTS_MAX) != alertsMax)
            {
                throw new IOException("the alerts of " + directory + " were begun with room for " +
                    position.getLong(ALERTS_MAX) + ", not for " + alertsMax + ": configure that number again");
            }
            position.putLongOrdered(ALERTS_MAX, alertsMax);
        }
        catch (final IOException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    static boolean isIn(final Path directory)
    {
        return Files.exists(directory.resolve(ALERTS_FILE));
    }

    /** The room for alerts with which a directory was begun. */
    static int roomOf(final Path directory) throws IOException
    {
        versionFile(directory).check();
        final byte[] bytes = Files.readAllBytes(directory.resolve(POSITION_FILE));
        if (bytes.length < LAST_TICKS)
        {
            throw new IOException(
                directory.resolve(POSITION_FILE) + " is damaged: put back a copy of the data directory");
        }
        return (int)new UnsafeBuffer(bytes).getLong(ALERTS_MAX);
    }

    static VersionFile versionFile(final Path directory)
    {
        return new VersionFile("alerts", directory.resolve("alerts.version"), VERSION);
    }

    /**
     * Opens the maps, or begins them. Takes longer the more is in them.
     *
     * @throws IOException where they can't be used, or have lost something: the next time they are opened without that.
     */
    void open() throws IOException
    {
        // Alerts name the markets of other venues by their places in that list.
        sync = new AlertSync(directory, List.of(OutsideListings.FILE_NAME, TRIGGERS_FILE, ALERTS_FILE, POSITION_FILE));
        alerts = open(ALERTS_FILE, ALERTS, alertsMax, ALERT_LENGTH);
        triggers = open(TRIGGERS_FILE, TRIGGERS, triggerRoom, TRIGGER_LENGTH);
        List.of(POSITION_FILE, TRIGGERS_FILE, ALERTS_FILE)
            .forEach(name -> MapFile.reserveRoom(directory.resolve(name)));
        if (sync.isAfterPowerCut())
        {
            removeTorn(alerts, ALERTS, AlertStore::alert);
            removeTorn(triggers, TRIGGERS, AlertStore::trigger);
            position.putLongOrdered(ALERT_ID, Math.max(position.getLong(ALERT_ID), sync.freeAlertId()));
            LOGGER.log(Level.WARNING, "alerts: the machine has booted since the gateway last ran, so their last " +
                "changes may be lost. It goes on with " + alerts.longSize() + " alerts");
        }
    }

    /**
     * Hands over each trigger, ends or pauses the alerts whose triggers a killed process had stored, and returns the
     * next id.
     */
    long recover(final Consumer<Trigger> consumer)
    {
        final MutableLong next = new MutableLong(nextTriggerId());
        forEachTrigger(trigger ->
        {
            next.set(Math.max(next.get(), trigger.id() + 1));
            consumer.accept(trigger);
        });
        for (long id = nextTriggerId(); id < next.get(); id++)
        {
            final Trigger trigger = trigger(id);
            final Alert alert = null == trigger ? null : alert(trigger.alertId());
            if (null != alert)
            {
                onTrigger(alert, trigger);
            }
        }
        return next.get();
    }

    /** Pauses or removes the alert of a stored trigger. Returns it as it is now, or null. */
    Alert onTrigger(final Alert alert, final Trigger trigger)
    {
        final Alert next = alert.afterTrigger(trigger.timeNs(), trigger.isEnd());
        if (null == next)
        {
            removeAlert(alert.id());
        }
        else
        {
            put(next);
        }
        return next;
    }

    /** Stands for a user. Others may have the same one, so who asks for a user's looks at the name too. */
    static long userKey(final String user)
    {
        return UUID.nameUUIDFromBytes(user.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    }

    /** The lowest id that a new trigger may have, whichever triggers are stored. */
    long triggerIdMin()
    {
        return sync.isAfterPowerCut() ? sync.freeTriggerId() : 0;
    }

    /** All is loaded, and what a killed process had left unfinished is finished. */
    void begin(final long nextTriggerId) throws IOException
    {
        finish(nextTriggerId);
        sync.begin(position.getLong(ALERT_ID), nextTriggerId);
    }

    private void removeTorn(
        final ChronicleMap<Long, byte[]> map, final int count, final BiFunction<Long, byte[], ?> decoder)
    {
        final List<Long> torn = new ArrayList<>();
        map.forEach((id, value) ->
        {
            try
            {
                decoder.apply(id, value);
                // Each value ends in text, and a lost page has zeros.
                if (0 == value[value.length - 1])
                {
                    torn.add(id);
                }
            }
            catch (final IndexOutOfBoundsException | BufferUnderflowException e)
            {
                torn.add(id);
            }
        });
        torn.forEach(id -> remove(map, count, id));
    }

    /** The library leaves out what is damaged. So the number of entries is kept beside them, never too high. */
    private ChronicleMap<Long, byte[]> open(
        final String name, final int count, final long entries, final int valueLength) throws IOException
    {
        final Path file = directory.resolve(name);
        final long expected = Files.exists(file) ? position.getLong(count) : 0;
        final ChronicleMap<Long, byte[]> map = MapFile.open(name, entries, valueLength, file);
        final long found = map.longSize();
        position.putLongOrdered(count, found);
        if (found < expected && !sync.isAfterPowerCut())
        {
            map.close();
            throw new IOException(file + " is damaged: " + found + " of " + expected + " entries can be read. Put " +
                "back a copy of the data directory, or start the gateway again to go on with these");
        }
        return map;
    }

    private void put(final ChronicleMap<Long, byte[]> map, final int count, final long id, final ByteBuffer value)
    {
        if (null == map.put(id, value.array()))
        {
            position.putLongOrdered(count, position.getLong(count) + 1);
        }
    }

    private void remove(final ChronicleMap<Long, byte[]> map, final int count, final long id)
    {
        position.putLongOrdered(count, position.getLong(count) - 1);
        map.remove(id);
    }

    /** Alerts look at trades behind this event only. */
    long eventSeq()
    {
        return position.getLong(EVENT_SEQ);
    }

    /** Log time of the newest trade up to {@link #eventSeq()}. */
    long timeNs()
    {
        return position.getLong(TIME_NS);
    }

    /** Price of an instrument's last trade up to {@link #eventSeq()}, 0 for none. */
    long lastTicks(final int instrumentId)
    {
        return position.getLong(LAST_TICKS + Long.BYTES * instrumentId);
    }

    /** The first trigger that may belong to a trade which was not finished. */
    long nextTriggerId()
    {
        return Math.max(1, position.getLong(TRIGGER_ID));
    }

    /** All that a trade led to is written. */
    void finish(
        final long eventSeq,
        final long timeNs,
        final int instrumentId,
        final long priceTicks,
        final long nextTriggerId)
    {
        position.putLongOrdered(TRIGGER_ID, nextTriggerId);
        position.putLongOrdered(LAST_TICKS + Long.BYTES * instrumentId, priceTicks);
        position.putLongOrdered(TIME_NS, timeNs);
        position.putLongOrdered(EVENT_SEQ, eventSeq);
    }

    /** All that a trade of another venue led to is written. */
    void finish(final long nextTriggerId)
    {
        position.putLongOrdered(TRIGGER_ID, nextTriggerId);
    }

    /** The venue has other events behind this one than those that alerts have looked at. */
    void restartBehind(final long eventSeq)
    {
        position.putLongOrdered(EVENT_SEQ, eventSeq);
    }

    /** Later alerts get ids above this one. */
    void raiseAlertId(final long id)
    {
        position.putLongOrdered(ALERT_ID, Math.max(id, position.getLong(ALERT_ID)));
    }

    /** An id that no alert ever had. */
    long newAlertId()
    {
        final long id = position.getLong(ALERT_ID) + 1;
        sync.reserve(id, 0);
        position.putLongOrdered(ALERT_ID, id);
        return id;
    }

    long lastAlertId()
    {
        return position.getLong(ALERT_ID);
    }

    void put(final Alert alert)
    {
        put(alerts, ALERTS, alert.id(), ByteBuffer.wrap(bytes(alert)));
    }

    /** All but its id. An alert of an earlier release has no assets, and must keep its length. */
    static byte[] bytes(final Alert alert)
    {
        final Condition condition = alert.condition();
        final byte[] text = String.join(SEPARATOR, alert.user(), condition.symbol(), condition.text(), alert.webhook())
            .concat(condition.assets().isEmpty() ? "" : SEPARATOR + condition.assets())
            .getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(3 * Long.BYTES + 2 * Integer.BYTES + 2 + text.length)
            .putLong(alert.pausedUntilNs()).putLong(alert.expiresNs()).putLong(condition.level())
            .putInt(condition.instrumentId()).putInt(alert.pauseSeconds())
            .put((byte)condition.kind().ordinal()).put((byte)condition.minutes()).put(text).array();
    }

    /** An alert, or null. */
    Alert alert(final long id)
    {
        final byte[] value = alerts.get(id);
        return null == value ? null : alert(id, value);
    }

    private static Alert alert(final long id, final byte[] value)
    {
        return alert(id, ByteBuffer.wrap(value));
    }

    /** Reads the rest of a buffer, as {@link #bytes} has written it. */
    static Alert alert(final long id, final ByteBuffer buffer)
    {
        final long pausedUntilNs = buffer.getLong();
        final long expiresNs = buffer.getLong();
        final long level = buffer.getLong();
        final int instrumentId = buffer.getInt();
        final int pauseSeconds = buffer.getInt();
        final Kind kind = Kind.values()[buffer.get()];
        final int minutes = buffer.get();
        final String[] text = text(buffer);
        return new Alert(id, text[0], new Condition(instrumentId, text[1], kind, minutes, text[2], level,
            text.length > 4 ? text[4] : ""), pauseSeconds, pausedUntilNs, expiresNs, text[3]);
    }

    private static String[] text(final ByteBuffer rest)
    {
        return new String(rest.array(), rest.position(), rest.remaining(), StandardCharsets.UTF_8).split(SEPARATOR, -1);
    }

    void removeAlert(final long id)
    {
        remove(alerts, ALERTS, id);
    }

    void forEachAlert(final Consumer<Alert> consumer)
    {
        forEach(alerts, (id, value) -> consumer.accept(alert(id, value)));
    }

    void put(final Trigger trigger)
    {
        sync.reserve(0, trigger.id());
        final byte[] text = String.join(SEPARATOR, trigger.user(), trigger.webhook(), trigger.json())
            .getBytes(StandardCharsets.UTF_8);
        put(triggers, TRIGGERS, trigger.id(), ByteBuffer.allocate(2 * Integer.BYTES + 2 * Long.BYTES + text.length)
            .putInt(trigger.state().ordinal()).putInt(trigger.attempts())
            .putLong(trigger.alertId()).putLong(trigger.timeNs()).put(text));
    }

    /** A trigger, or null. */
    Trigger trigger(final long id)
    {
        final byte[] value = triggers.get(id);
        return null == value ? null : trigger(id, value);
    }

    private static Trigger trigger(final long id, final byte[] value)
    {
        final ByteBuffer buffer = ByteBuffer.wrap(value);
        final Trigger.State state = Trigger.State.values()[buffer.getInt()];
        final int attempts = buffer.getInt();
        final long alertId = buffer.getLong();
        final long timeNs = buffer.getLong();
        final String[] text = text(buffer);
        return new Trigger(id, alertId, text[0], timeNs, state, attempts, text[1], text[2]);
    }

    void removeTrigger(final long id)
    {
        remove(triggers, TRIGGERS, id);
    }

    void forEachTrigger(final Consumer<Trigger> consumer)
    {
        forEach(triggers, (id, value) -> consumer.accept(trigger(id, value)));
    }

    // The library looks at every slot, even of an empty map.
    private static void forEach(final ChronicleMap<Long, byte[]> map, final BiConsumer<Long, byte[]> consumer)
    {
        if (!map.isEmpty())
        {
            map.forEach(consumer);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(alerts, triggers);
        if (null != sync)
        {
            CloseHelper.close(error -> LOGGER.log(Level.ERROR, "alerts were not synced: " + error), sync::end);
        }
        IoUtil.unmap(positionFile);
        CloseHelper.quietClose(positionChannel);
    }
}
