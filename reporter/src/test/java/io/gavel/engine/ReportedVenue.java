package io.gavel.engine;

import io.gavel.client.transport.Message;
import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.table.RowTable;
import io.gavel.engine.timer.Timers;
import io.gavel.events.EventSource;
import io.gavel.events.LostEvents;
import io.gavel.events.LostEventsException;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.SetDayRollEncoder;
import io.gavel.schema.SetLeiEncoder;
import io.gavel.schema.Side;
import io.gavel.venue.Epochs;
import io.gavel.venue.EventStream;
import io.gavel.venue.OrderParties;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.ShardMap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The real engine with a clock that the test holds, and its events as a source that any thread may follow. Participant
 * 0 is the operator. It lies in this package for the encoders of the engine's tests.
 */
public final class ReportedVenue implements EngineOutput, EventSource
{
    public static final int USD = 1;
    /** A tick of one cent. */
    public static final long CENT = 10_000_000_000L;

    final CommandEncoder encoder = new CommandEncoder();
    final AdminEncoder admin = new AdminEncoder(encoder);
    private final List<byte[]> batches = Collections.synchronizedList(new ArrayList<>());
    private final Map<Long, Long> timers = new TreeMap<>();
    // Guarded by the batches.
    private Epochs lineage = Epochs.NONE;
    private final int behaviour;
    private Consumer<DirectBuffer> replies = reply -> {};
    private Exchange exchange;
    private RejectReason reason;
    private long nowNs;
    private long orders;

    /** What a restore goes back to. */
    public record Backup(List<byte[]> snapshot, Checkpoint place, Map<Long, Long> timers)
    {
    }

    /** A new venue with USD of two decimals. */
    public ReportedVenue(final String time)
    {
        this(time, Behaviour.SIXTH);
    }

    public ReportedVenue(final String time, final int behaviour)
    {
        this(Instant.parse(time), behaviour);
        addAsset("USD", 2);
    }

    /** An empty one, which can become a shard. */
    public ReportedVenue(final Instant time, final int behaviour)
    {
        this.behaviour = behaviour;
        exchange = new Exchange(this, behaviour);
        nowNs = ChronoUnit.NANOS.between(Instant.EPOCH, time);
        exchange.onNewLeadershipTerm(nowNs, behaviour, Restores.NONE);
        connect(0);
    }

    @Override
    public void onEventBatch(
        final long firstSeq, final long lastSeq, final DirectBuffer buffer, final int offset, final int length)
    {
        // Each event is a batch of its own, so a commit may come between any two.
        EventStream.forEachEvent(new MessageHeaderDecoder(), buffer, offset, length, (id, event, at, size, seq) ->
        {
            final byte[] copy = new byte[size];
            event.getBytes(at, copy);
            batches.add(copy);
        });
    }

    @Override
    public void onCommandResult(final boolean isAdmin, final int templateId, final RejectReason result)
    {
        reason = result;
    }

    @Override
    public void onTimerWanted(final long timerId, final long deadlineNs)
    {
        // Days pass here, and no shard is away.
        if (Timers.PULSE != timerId % Timers.COUNT)
        {
            timers.put(timerId, deadlineNs);
        }
    }

    /** A position is an eventSeq. */
    @Override
    public Projection.Stream apply(final Checkpoint from, final EventListener listener)
    {
        return upTo(() -> Long.MAX_VALUE).apply(from, listener);
    }

    /** The same events, but none beyond one. */
    public EventSource upTo(final LongSupplier lastSeq)
    {
        return (from, listener) -> new Projection.Stream()
        {
            private Checkpoint reached = from;

            @Override
            public int poll()
            {
                synchronized (batches)
                {
                    final int epoch = reached.epoch();
                    final Epochs epochs = lineage;
                    if (0 != epoch && epochs.restores().stream().noneMatch(restore -> restore.epoch() == epoch))
                    {
                        throw new LostEventsException(new LostEvents(0, reached.eventSeq(), 1, Checkpoint.BEGINNING));
                    }
                    final long keptSeq = epochs.keptSeq(epoch);
                    if (keptSeq < reached.eventSeq())
                    {
                        throw new LostEventsException(new LostEvents(
                            keptSeq, reached.eventSeq(), 1, new Checkpoint(keptSeq, keptSeq, 0, 0, epoch)));
                    }
                    final long seq = reached.eventSeq() + 1;
                    if (seq > Math.min(batches.size(), lastSeq.getAsLong()))
                    {
                        return 0;
                    }
                    final UnsafeBuffer event = new UnsafeBuffer(batches.get((int)seq - 1));
                    final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(event, 0);
                    listener.onEvent(header.templateId(), event, 0, event.capacity(), seq);
                    reached = new Checkpoint(seq, seq, EventSearch.timeNs(event, 0), 0,
                        EpochBeganDecoder.TEMPLATE_ID != header.templateId() ? epoch :
                        new EpochBeganDecoder().wrapAndApplyHeader(event, 0, header).epoch());
                    return 1;
                }
            }

            @Override
            public Checkpoint reached()
            {
                return reached;
            }

            @Override
            public void close()
            {
            }
        };
    }

    public Venue venue()
    {
        return exchange.venue();
    }

    public long eventSeq()
    {
        return exchange.eventSeq();
    }

    public int epoch()
    {
        return venue().lineage().epoch();
    }

    public Instant now()
    {
        return Instant.EPOCH.plusNanos(nowNs);
    }

    /** Moves the clock, and fires the timers on the way. */
    public void advanceTo(final Instant time)
    {
        final long untilNs = ChronoUnit.NANOS.between(Instant.EPOCH, time);
        Optional<Map.Entry<Long, Long>> due;
        while ((due = timers.entrySet().stream().filter(timer -> timer.getValue() <= untilNs)
            .min(Map.Entry.comparingByValue())).isPresent())
        {
            final long timerId = due.get().getKey();
            nowNs = Math.max(nowNs, timers.remove(timerId));
            exchange.onTimer(timerId, nowNs);
        }
        nowNs = Math.max(nowNs, untilNs);
    }

    /** The same as a venue that was down meanwhile: a timer that is overdue fires once. */
    public void jumpTo(final Instant time)
    {
        nowNs = Math.max(nowNs, ChronoUnit.NANOS.between(Instant.EPOCH, time));
        advanceTo(time);
    }

    public void advance(final Duration duration)
    {
        advanceTo(now().plus(duration));
    }

    /** As a client of all shards. */
    public void connect(final int participantId)
    {
        exchange.onSessionOpened(participantId, participantId, BY_PASSWORD, nowNs);
        final int length = encoder.resume(0, 0);
        new ResumeEncoder().wrap(encoder.buffer, MessageHeaderEncoder.ENCODED_LENGTH)
            .sdkVersion(ShardMap.ALL_SHARDS_BIT);
        send(participantId, length);
    }

    long seq(final int participantId)
    {
        return venue().participants().get(participantId).connection(0).outcomes().last() + 1;
    }

    /** Sends what the encoder has, a millisecond later. */
    RejectReason send(final int participantId, final int length)
    {
        reason = null;
        nowNs += 1_000_000;
        exchange.onMessage(participantId, encoder.buffer, 0, length, nowNs);
        return reason;
    }

    @Override
    public void onSessionMessage(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, buffer, offset, length);
        replies.accept(copy);
    }

    /** The listener gets what the venue tells its sessions. */
    public void onReplies(final Consumer<DirectBuffer> listener)
    {
        replies = listener;
    }

    /** Sends the operator's query, which takes no time. */
    public void ask(final DirectBuffer query)
    {
        exchange.onMessage(0, query, 0, query.capacity(), nowNs);
    }

    /** Sends any command of the operator, and gives it its number. */
    public RejectReason command(final MessageEncoderFlyweight command)
    {
        return command(0, command);
    }

    /** The same for any participant. */
    public RejectReason command(final int participantId, final MessageEncoderFlyweight command)
    {
        final UnsafeBuffer bytes = Message.bytes(command);
        bytes.putLong(MessageHeaderEncoder.ENCODED_LENGTH, seq(participantId), ByteOrder.LITTLE_ENDIAN);
        encoder.buffer.putBytes(0, bytes, 0, bytes.capacity());
        return send(participantId, bytes.capacity());
    }

    private void must(final int length)
    {
        assertEquals(RejectReason.NONE, send(0, length));
    }

    public int addAsset(final String symbol, final int decimals)
    {
        must(encoder.addAsset(seq(0), symbol, decimals));
        return venue().assets().ids().next() - 1;
    }

    public int addInstrument(final String symbol, final int base, final int quote, final long tickSize, final long lot)
    {
        must(encoder.addInstrument(seq(0), symbol, base, quote, tickSize, lot));
        return venue().instruments().lastId();
    }

    public int addTrader(final String name)
    {
        return addParticipant(name, Role.TRADER);
    }

    public int addParticipant(final String name, final Role role)
    {
        must(encoder.addParticipant(seq(0), name, role, 4_096));
        connect(venue().participants().ids().next() - 1);
        return venue().participants().ids().next() - 1;
    }

    public int addAccount(final int participantId)
    {
        must(encoder.addAccount(seq(0), participantId));
        return venue().accounts().ids().next() - 1;
    }

    /** The rates are as the engine counts them. */
    public void setFees(final int feeAccountId, final int makerRate, final int takerRate)
    {
        must(admin.setFeeAccount(seq(0), feeAccountId));
        must(admin.setFees(seq(0), -1, 0, makerRate, takerRate, takerRate));
    }

    public RejectReason adjust(final int accountId, final int assetId, final long minor)
    {
        return send(0, encoder.adjustBalance(seq(0), accountId, assetId, minor));
    }

    public RejectReason transfer(final int fromId, final int toId, final int assetId, final long minor)
    {
        return send(0, admin.transfer(seq(0), fromId, toId, assetId, minor));
    }

    /** A limit order for the day. Its client order id is o1, o2 and so on. */
    public RejectReason order(final int accountId, final int instrumentId, final Side side, final long lots,
        final long priceTicks)
    {
        return order(accountId, instrumentId, side, lots, priceTicks, "o" + ++orders);
    }

    public RejectReason order(final int accountId, final int instrumentId, final Side side, final long lots,
        final long priceTicks, final String clOrdId)
    {
        final OrderSpec order = new OrderSpec();
        order.account = accountId;
        order.instrument = instrumentId;
        order.side = side;
        order.lots = lots;
        order.price = priceTicks;
        order.clOrdId = clOrdId;
        final int ownerId = venue().accounts().participantId(accountId);
        return send(ownerId, encoder.newOrder(seq(ownerId), order));
    }

    /** In an empty book: the seller rests, and the buyer takes. Gives the trade's id. */
    public long trade(final int buyerId, final int sellerId, final int instrumentId, final long lots, final long ticks)
    {
        assertEquals(RejectReason.NONE, order(sellerId, instrumentId, Side.SELL, lots, ticks));
        assertEquals(RejectReason.NONE, order(buyerId, instrumentId, Side.BUY, lots, ticks));
        return lastMatchId();
    }

    public long lastMatchId()
    {
        return venue().lineage().trades().id(venue().matchId());
    }

    public RejectReason bust(final long matchId)
    {
        return send(0, admin.bustTrade(seq(0), matchId));
    }

    public RejectReason correct(final long matchId, final long lots, final long priceTicks)
    {
        return send(0, admin.correctTrade(seq(0), matchId, lots, priceTicks));
    }

    /** Fractions are paid at a price in USD. It is done when this returns. */
    public RejectReason split(
        final int assetId, final int newShares, final int oldShares, final String price, final int payerId)
    {
        return act(admin.split(seq(0), assetId, newShares, oldShares, new BigDecimal(price), USD, payerId));
    }

    public RejectReason dividend(final int assetId, final String amount, final int payerId)
    {
        return act(admin.dividend(seq(0), assetId, new BigDecimal(amount), USD, payerId));
    }

    public RejectReason rename(final int assetId, final String symbol)
    {
        return act(admin.rename(seq(0), assetId, symbol));
    }

    private RejectReason act(final int length)
    {
        final RejectReason result = send(0, length);
        advance(Duration.ofSeconds(1));
        return result;
    }

    /** Days roll at a local time. */
    public void setRoll(final String time, final String zone)
    {
        roll(LocalTime.parse(time).toSecondOfDay(), zone, offsets(zone));
    }

    public void stopRoll()
    {
        roll(-1, "", Map.of());
    }

    private void roll(final int secondOfDay, final String zone, final Map<Long, Integer> offsets)
    {
        final SetDayRollEncoder command = new SetDayRollEncoder()
            .wrapAndApplyHeader(encoder.buffer, 0, new MessageHeaderEncoder())
            .clientSeq(seq(0)).secondOfDay(secondOfDay).zone(zone).why(encoder.why);
        final SetDayRollEncoder.TransitionsEncoder rows = command.transitionsCount(offsets.size());
        offsets.forEach((second, offset) -> rows.next().atUtcSecond(second).offsetSecond(offset));
        must(SchemaVersion.under(behaviour)
            .rewrite(encoder.buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength()));
    }

    /** The group trades from 08:00 to 22:00 on every day. */
    public void setCalendar(final int groupId, final String zone)
    {
        final CalendarSpec calendar = new CalendarSpec();
        calendar.group = groupId;
        calendar.seconds = new int[]{28_680, 28_740, 28_800, 79_200, 79_260, 79_320};
        calendar.zone = zone;
        calendar.offsets.clear();
        calendar.offsets.putAll(offsets(zone));
        must(admin.setCalendar(seq(0), calendar));
    }

    public void setGroup(final int instrumentId, final int groupId)
    {
        must(admin.setInstrument(seq(0), instrumentId, groupId, 0));
    }

    /** By the second from which each holds, for ten years of summer times. */
    private Map<Long, Integer> offsets(final String zone)
    {
        final ZoneRules rules = ZoneId.of(zone).getRules();
        final Map<Long, Integer> offsets = new TreeMap<>(Map.of(0L, rules.getOffset(now()).getTotalSeconds()));
        Stream.iterate(rules.nextTransition(now()), Objects::nonNull, last -> rules.nextTransition(last.getInstant()))
            .limit(20).forEach(each -> offsets.put(each.toEpochSecond(), each.getOffsetAfter().getTotalSeconds()));
        return offsets;
    }

    /** Of the next orders and replaces; null for none. */
    public void parties(final OrderParties parties)
    {
        encoder.parties = parties;
    }

    public static SetLeiEncoder lei(final int participantId, final String lei)
    {
        return new SetLeiEncoder().wrapAndApplyHeader(new UnsafeBuffer(new byte[512]), 0, new MessageHeaderEncoder())
            .participantId(participantId).lei(lei).why("its form");
    }

    public void closeDay()
    {
        must(encoder.closeDay(seq(0)));
    }

    /** The engine's own figure. */
    public long balance(final int accountId, final int assetId)
    {
        final int row = venue().accounts().balances().find(accountId, assetId);
        return RowTable.NIL == row ? 0 : venue().accounts().balances().balance(row);
    }

    public Backup backUp()
    {
        return new Backup(RecordedOutput.snapshot(exchange), new Checkpoint(eventSeq(), eventSeq(), nowNs, 0, epoch()),
            Map.copyOf(timers));
    }

    /** As a follower gets it. */
    public VenueSnapshot snapshot()
    {
        final Backup backup = backUp();
        return new VenueSnapshot(backup.place, backup.snapshot.stream().<DirectBuffer>map(UnsafeBuffer::new).toList());
    }

    /** Loses all since a backup, and begins an epoch. */
    public void restore(final Backup backup)
    {
        synchronized (batches)
        {
            batches.subList((int)backup.place.eventSeq(), batches.size()).clear();
            timers.clear();
            timers.putAll(backup.timers);
            exchange = RecordedOutput.restore(backup.snapshot, this);
            nowNs += 2_000_000_000L;
            exchange.onNewLeadershipTerm(
                nowNs, behaviour, Restores.leftOpen(venue().lineage().events().restores().size() + 1));
            lineage = venue().lineage().events();
        }
    }
}
