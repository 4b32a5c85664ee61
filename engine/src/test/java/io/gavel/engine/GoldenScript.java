package io.gavel.engine;

import io.gavel.engine.funding.Forgetting;
import io.gavel.engine.id.Restores;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.snapshot.SnapshotOutput;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.EventStream;
import io.gavel.venue.FixWire;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;

/**
 * Runs the lines of a script against an exchange, and writes down what comes out. These are the kinds of lines:
 *
 * <ul>
 * <li>{@code SESSION COMMAND ARGUMENTS} sends a command or a query.
 * <li>{@code open SESSION PARTICIPANT} and {@code close SESSION} log on and off.
 * <li>{@code time TIME} sets the clock, and {@code timer ID} fires one timer. {@code until TIME} and
 * {@code after TIME} move the clock, and fire the timers that are due on the way.
 * <li>{@code term} begins the term of a new leader. {@code restore N} does the same for a leader whose files have come
 * through N restores.
 * <li>{@code restart} goes on with a venue that is loaded from a snapshot.
 * <li>From {@code write nothing} on, nothing is written down. From {@code write events} on, all is written but wanted
 * timers and the sessions' copies of reports.
 * <li>Only in older scripts: {@code build BEHAVIOUR-MAX} begins with a build that knows more rules than two, and
 * {@code term BEHAVIOUR-MAX RESTORES} says which rules the new leader knows.
 * </ul>
 *
 * <p>A word with a capital is the name of a message of the schemas, which {@link SchemaMessage} writes from its fields.
 * The value {@code #N} is the id of the venue's Nth payment. {@code forget} forgets the finished ones at once.
 * The value {@code @COMPID} is the key of a FIX session. {@code fix=KEY owner=N route=TEXT} gives a command an origin.
 *
 * <p>Of any message: {@code byte=OFFSET:VALUE} and {@code cut=BYTES} damage it, {@code times=N} sends the same one
 * again, {@code each=N} sends as many with ids that count up, {@code for=PARTICIPANT} sends it for somebody else.
 */
public final class GoldenScript implements EngineOutput
{
    private static final Set<String> MONEY = Set.of("USD", "EUR", "JPY", "GBP", "CHF");
    // What a script may do before its venue begins.
    private static final Set<String> PREPARATIONS = Set.of("#", "time", "write");

    private final boolean isAtNewestBehaviour;
    private int behaviourMax;
    private Exchange exchange;
    private final EventStream.EventConsumer consumer;
    private final CommandEncoder encoder = new CommandEncoder();
    private final GoldenAdmin admin = new GoldenAdmin(encoder, this);
    private final MessageText text = new MessageText();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Long, Long> nextClientSeq = new HashMap<>();
    private final List<String> lines = new ArrayList<>();
    // When each wanted timer is due, by its id.
    private final Map<Long, Long> timers = new HashMap<>();
    private String written = "all";
    private long nowNs = 1_000;

    /**
     * An empty venue for an older script. It has behaviour 1, until the script asks for another.
     *
     * @param consumer takes its events as they are.
     */
    public GoldenScript(final EventStream.EventConsumer consumer)
    {
        this(consumer, false);
    }

    private GoldenScript(final EventStream.EventConsumer consumer, final boolean isAtNewestBehaviour)
    {
        this.consumer = consumer;
        this.isAtNewestBehaviour = isAtNewestBehaviour;
        behaviourMax = isAtNewestBehaviour ? Behaviour.NEWEST : BehaviourTest.NEXT;
        exchange = new Exchange(this, behaviourMax);
    }

    /** An empty venue with today's rules. It refuses the lines by which a script would choose others. */
    public static GoldenScript atNewestBehaviour(final EventStream.EventConsumer consumer)
    {
        return new GoldenScript(consumer, true);
    }

    /**
     * The state, to read only.
     *
     * @return the venue.
     */
    public Venue venue()
    {
        return exchange.venue();
    }

    /**
     * Runs a line.
     *
     * @param line of a script's commands; a comment does nothing.
     * @return what came out, valid until the next call.
     */
    public List<String> run(final String line)
    {
        lines.clear();
        final String[] words = line.trim().split("\\s+");
        if (isAtNewestBehaviour)
        {
            refuseChoiceOfBehaviour(words);
            beginVenueBefore(words[0]);
        }
        switch (words[0])
        {
            case "#" ->
            {
            }
            case "open" -> exchange.onSessionOpened(
                Long.parseLong(words[1]), Integer.parseInt(words[2]), BY_PASSWORD, nowNs);
            // The pass whose stored key is all zeros has the id 1.
            case "open-by-pass" ->
                exchange.onSessionOpened(Long.parseLong(words[1]), Integer.parseInt(words[2]), 1, nowNs);
            case "close" -> exchange.onSessionClosed(Long.parseLong(words[1]), nowNs);
            case "timer" -> exchange.onTimer(Long.parseLong(words[1]), nowNs);
            case "time" -> nowNs = GoldenTime.number(words[1]);
            case "until" -> advance(GoldenTime.number(words[1]));
            case "after" -> advance(nowNs + GoldenTime.number(words[1]));
            case "forget" -> new Forgetting(venue()).forgetBeyond(0);
            case "restart" -> restart();
            case "build" ->
            {
                behaviourMax = Integer.parseInt(words[1]);
                exchange = new Exchange(this, behaviourMax);
            }
            case "write" -> written = words[1];
            case "term" -> beginTerm(words);
            case "restore" -> exchange.onNewLeadershipTerm(
                nowNs, behaviourMax, Restores.leftOpen(Integer.parseInt(words[1])));
            case "restore-closed" -> exchange.onNewLeadershipTerm(
                nowNs, behaviourMax, new Restores(Integer.parseInt(words[1]), Integer.parseInt(words[2])));
            default -> send(Long.parseLong(words[0]), words);
        }
        if ("nothing".equals(written))
        {
            lines.clear();
        }
        else if ("events".equals(written))
        {
            lines.removeIf((text) -> text.matches("-> \\d+ report \\d+|timer \\d+ at \\d+"));
        }
        return lines;
    }

    private static void refuseChoiceOfBehaviour(final String[] words)
    {
        final boolean namesLeadersBehaviour = "term".equals(words[0]) && words.length > 1;
        if ("build".equals(words[0]) || namesLeadersBehaviour)
        {
            throw new IllegalArgumentException("expected today's rules, actual '" + String.join(" ", words) +
                "': a script that chooses a behaviour belongs in golden/older");
        }
    }

    private void beginVenueBefore(final String firstWord)
    {
        if (0 == venue().timeNs() && !PREPARATIONS.contains(firstWord))
        {
            exchange.onNewLeadershipTerm(nowNs, behaviourMax, Restores.NONE);
        }
    }

    private void beginTerm(final String[] words)
    {
        final int usualBehaviour = isAtNewestBehaviour ? behaviourMax : Behaviour.FIRST;
        final int leadersBehaviour = words.length > 1 ? Integer.parseInt(words[1]) : usualBehaviour;
        final int restores = words.length > 2 ? Integer.parseInt(words[2]) : 0;
        exchange.onNewLeadershipTerm(nowNs, leadersBehaviour, Restores.leftOpen(restores));
    }

    /** Writes the records of a snapshot. */
    public void writeSnapshot(final SnapshotOutput output)
    {
        exchange.writeSnapshot(output);
    }

    private void restart()
    {
        final Exchange before = exchange;
        exchange = new Exchange(this, behaviourMax);
        before.writeSnapshot(exchange::onSnapshotRecord);
        lines.clear();
        lines.add("restarted with " + (before.stateHash() == exchange.stateHash() ? "the same" : "another") + " hash");
    }

    private void advance(final long untilNs)
    {
        long due;
        while ((due = timers.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE)) <= untilNs)
        {
            final long deadlineNs = due;
            final long id = timers.entrySet().stream().filter((timer) -> timer.getValue() == deadlineNs)
                .mapToLong(Map.Entry::getKey).min().orElseThrow();
            timers.remove(id);
            nowNs = Math.max(nowNs, deadlineNs);
            exchange.onTimer(id, nowNs);
        }
        nowNs = Math.max(nowNs, untilNs);
    }

    private int replace(final List<String> plain, final Map<String, String> named, final long seq)
    {
        final int length = encoder.replace(seq, orderId(named), clOrdId(named, "id"), clOrdId(named, "to"),
            lots(plain.get(0)), price(plain.get(0)));
        encoder.amend(number(named, "stop", 0), number(named, "display", 0), number(named, "expire", 0));
        return length;
    }

    private static OrderSpec order(final List<String> plain, final Map<String, String> named)
    {
        final OrderSpec order = new OrderSpec();
        order.account = number(named, "account", 1);
        order.clOrdId = clOrdId(named, "id");
        order.instrument = (int)number(named, "i", 1);
        order.side = MessageText.side(plain.get(0));
        order.lots = lots(plain.get(1));
        order.price = price(plain.get(1));
        order.stop = number(named, "oco", number(named, "stop", 0));
        order.trail = number(named, "trail", 0);
        order.trailBps = (int)number(named, "trail-bps", 0);
        order.stopLimit = number(named, "stop-limit", 0);
        order.takeProfit = number(named, "take-profit", 0);
        order.stopLoss = number(named, "stop-loss", 0);
        order.stopLossLimit = number(named, "stop-loss-limit", 0);
        final boolean isStop = 0 != order.stop || 0 != order.trail || 0 != order.trailBps;
        order.type = named.containsKey("oco") ? OrdType.ONE_CANCELS_OTHER :
            0 == order.price ? isStop ? OrdType.STOP : OrdType.MARKET : isStop ? OrdType.STOP_LIMIT : OrdType.LIMIT;
        order.tif = TimeInForce.valueOf(named.getOrDefault("tif", "DAY"));
        order.display = number(named, "display", 0);
        order.min = number(named, "min", 0);
        order.expire = number(named, "expire", 0);
        order.prevention = SelfTradePrevention.valueOf(named.getOrDefault("stp", "NONE"));
        order.scope = SelfTradeScope.valueOf(named.getOrDefault("scope", "ACCOUNT"));
        order.amount = number(named, "amount", 0);
        order.postOnly = PostOnly.valueOf(named.getOrDefault("post", "NONE"));
        return order;
    }

    static Side side(final Map<String, String> named)
    {
        return named.containsKey("side") ? MessageText.side(named.get("side")) : Side.NULL_VAL;
    }

    private void send(final long session, final String[] words)
    {

        final Map<String, String> named = new HashMap<>();
        final List<String> plain = new ArrayList<>();
        for (int i = 2; i < words.length; i++)
        {
            final int at = words[i].indexOf('=');
            if (at > 0)
            {
                named.put(words[i].substring(0, at), words[i].substring(at + 1));
            }
            else
            {
                plain.add(words[i]);
            }
        }
        if (!named.containsKey("each"))
        {
            send(session, words[1], plain, named);
            return;
        }
        final long firstId = number(named, "id", 0);
        for (long i = 0; i < number(named, "each", 1); i++)
        {
            named.put("id", Long.toString(firstId + i));
            send(session, words[1], plain, named);
        }
    }

    private void send(
        final long session, final String word, final List<String> plain, final Map<String, String> named)
    {
        if ("instrument".equals(word))
        {
            obtain(session, base(plain, named));
            obtain(session, plain.get(1));
        }
        else if ("deposit".equals(word))
        {
            obtain(session, symbol(plain, named));
        }
        encoder.why = named.getOrDefault("why", "test").replace('_', ' ').strip();
        named.replaceAll((name, value) -> !value.startsWith("#") ? value :
            "" + venue().custody().payments().at(Integer.parseInt(value.substring(1)) - 1).paymentId());
        named.replaceAll((name, value) -> value.startsWith("@") ? "" + FixWire.keyOf(value.substring(1)) : value);
        encoder.parties = "new".equals(word) || "replace".equals(word) ? SomeParties.of(named) : null;
        encoder.requestKey = number(named, "key", 0);
        encoder.nextActionId = number(named, "known", -1) + 1;
        encoder.conditions = venue().behaviour().version() < Conditions.BEHAVIOUR ? null : Conditions.of(named);
        final long given = number(named, "seq", -1);
        final long expected = nextClientSeq.getOrDefault(session, 1L);
        final long seq = given >= 0 ? given : expected;
        int length = word.endsWith("?") ? GoldenListings.encode(encoder, word, plain, named, 0) : -1;
        length = length < 0 ? query(word, named) : length;
        if (length < 0)
        {
            final int end = command(word, plain, named, seq);
            length = encoder.withDeadline(withClaims(end, named));
            if (!"resume".equals(word) && seq == expected && !named.containsKey("keep"))
            {
                nextClientSeq.put(session, seq + 1);
            }
        }
        damage(named);
        if (named.containsKey("for"))
        {
            encoder.buffer.putInt(length, (int)number(named, "for", 0), ByteOrder.LITTLE_ENDIAN);
            length += Integer.BYTES;
        }
        for (long times = number(named, "times", 1); times > 0; times--)
        {
            exchange.onMessage(session, encoder.buffer, 0, length - (int)number(named, "cut", 0), nowNs);
        }
    }

    private int withClaims(final int end, final Map<String, String> named)
    {
        final int length = named.containsKey("looked") ? encoder.withLook(end, number(named, "looked", 0)) : end;
        return !named.containsKey("fix") ? length : encoder.withOrigin(
            length, number(named, "fix", 0), number(named, "owner", 0), named.getOrDefault("route", ""));
    }

    private int query(final String word, final Map<String, String> named)
    {
        return switch (word)
        {
            case "account?" -> encoder.accountQuery(number(named, "account", 0), (int)number(named, "after", 0));
            case "accounts?" -> encoder.accountListQuery(number(named, "after", 0));
            case "order?" -> encoder.orderQuery(orderId(named), clOrdId(named, "id"));
            case "orders?" -> encoder.openOrdersQuery(
                number(named, "account", 0), number(named, "cursor", 0), (int)number(named, "i", 0));
            case "instruments?" -> encoder.instrumentQuery((int)number(named, "after", 0));
            case "self?" -> encoder.selfQuery();
            case "keys?" -> encoder.apiKeyQuery(named.getOrDefault("after", ""));
            case "trading?" -> encoder.tradingStateQuery((int)number(named, "after", 0));
            case "limits?" -> encoder.limitQuery(Scope.valueOf(named.get("scope")), number(named, "owner", 0));
            case "groups?" -> encoder.groupQuery((int)number(named, "after", -1));
            case "assets?" -> encoder.assetQuery((int)number(named, "after", 0));
            case "participants?" -> encoder.participantQuery((int)number(named, "after", -1));
            default -> word.matches(".*Query|Receive.*|ShardStep") ?
                SchemaMessage.named(word).encode(encoder, 0, named) : -1;
        };
    }

    private int command(
        final String word, final List<String> plain, final Map<String, String> named, final long seq)
    {
        final int instrument = (int)number(named, "i", 1);
        final long account = number(named, "account", 1);
        return switch (word)
        {
            case "resume" -> encoder.resume(number(named, "last", 0), (int)number(named, "conn", 0));
            case "new" -> encoder.newOrder(seq, order(plain, named));
            case "cancel" -> encoder.cancel(seq, orderId(named), clOrdId(named, "id"));
            case "replace" -> replace(plain, named, seq);
            case "masscancel" -> encoder.massCancel(seq, number(named, "account", 0), (int)number(named, "i", 0),
                side(named));
            case "disconnect-grace" -> encoder.cancelOnDisconnect(seq, GoldenTime.number(plain.get(0)));
            case "dead-man" -> encoder.deadMansTimer(seq, GoldenTime.number(plain.get(0)));
            case "asset" -> encoder.addAsset(seq, plain.get(0), Integer.parseInt(plain.get(1)));
            case "instrument" -> encoder.addInstrument(seq, symbol(plain, named), asset(base(plain, named)),
                asset(plain.get(1)), number(named, "tick-size", number(named, "tick", 1) * CommandEncoder.TICK),
                number(named, "lot", 1));
            case "participant" -> encoder.addParticipant(
                seq, plain.get(0), Role.valueOf(plain.get(1)), (int)number(named, "iterations", 4096),
                (int)number(named, "of", -1));
            case "account" -> encoder.addAccount(seq, Integer.parseInt(plain.get(0)),
                AccountStatus.valueOf(named.getOrDefault("status", "VERIFIED")));
            case "deposit" -> encoder.adjustBalance(seq, account,
                (int)number(named, "asset", asset(symbol(plain, named))),
                Long.parseLong(plain.get(1)));
            case "hash" -> encoder.hashState(seq);
            case "closeday" -> encoder.closeDay(seq);
            case "snapshot" -> encoder.takeSnapshot(seq);
            default -> Character.isUpperCase(word.charAt(0)) ?
                SchemaMessage.named(word).encode(encoder, seq, named) : admin.encode(word, plain, named, seq);
        };
    }

    // With each=N, a symbol that counts up.
    private static String symbol(final List<String> plain, final Map<String, String> named)
    {
        return plain.get(0) + (named.containsKey("each") ? named.get("id") : "");
    }

    private static String base(final List<String> plain, final Map<String, String> named)
    {
        return named.getOrDefault("base", symbol(plain, named));
    }

    int asset(final String symbol)
    {
        return text.assetId(symbol);
    }

    // What a script trades or deposits is there, with 4 decimals where it is money by its name, else with none.
    private void obtain(final long session, final String symbol)
    {
        if (0 == asset(symbol) && symbol.matches("[A-Z0-9./-]{1,16}"))
        {
            send(session, "asset", List.of(symbol, MONEY.contains(symbol) ? "4" : "0"), new HashMap<>());
        }
    }

    // byte=OFFSET:VALUE overwrites a byte of the message.
    private void damage(final Map<String, String> named)
    {
        final String damage = named.get("byte");
        if (null != damage)
        {
            final int colon = damage.indexOf(':');
            encoder.buffer.putByte(
                Integer.parseInt(damage.substring(0, colon)), (byte)Integer.parseInt(damage.substring(colon + 1)));
        }
    }

    static long number(final Map<String, String> named, final String name, final long otherwise)
    {
        final String value = named.get(name);
        return null == value ? otherwise : GoldenTime.number(value);
    }

    // 0 is none.
    private static String clOrdId(final Map<String, String> named, final String name)
    {
        final String id = named.getOrDefault(name, "0");
        return "0".equals(id) ? "" : id;
    }

    // SLOT.GENERATION
    private static long orderId(final Map<String, String> named)
    {
        return orderId(named, "order");
    }

    static long orderId(final Map<String, String> named, final String name)
    {
        final String value = named.get(name);
        if (null == value)
        {
            return 0;
        }
        final int dot = value.indexOf('.');
        return Long.parseLong(value.substring(dot + 1)) << 32 | Integer.parseInt(value.substring(0, dot));
    }

    static long lots(final String text)
    {
        return Long.parseLong(text.substring(0, text.indexOf('@')));
    }

    static long price(final String text)
    {
        final String price = text.substring(text.indexOf('@') + 1);
        return "market".equals(price) ? 0 : Long.parseLong(price);
    }

    @Override
    public void onEventBatch(
        final long firstSeq, final long lastSeq, final DirectBuffer buffer, final int offset, final int length)
    {
        EventStream.forEachEvent(header, buffer, offset, length,
            (templateId, event, at, eventLength, eventSeq) ->
            {
                consumer.onEvent(templateId, event, at, eventLength, eventSeq);
                lines.add(text.event(event, at));
            });
    }

    @Override
    public void onSessionMessage(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        lines.add("-> " + sessionId + " " + text.sessionMessage(buffer, offset));
    }

    @Override
    public void onTimerWanted(final long timerId, final long deadlineNs)
    {
        timers.put(timerId, deadlineNs);
        lines.add("timer " + timerId + " at " + deadlineNs);
    }

    @Override
    public void onCredential(final ParticipantCredential credential)
    {
        lines.add("credential " + credential.participantId() + " " + credential.name() + " " +
            credential.iterations());
    }

    @Override
    public void onTimerUnwanted(final long timerId)
    {
        lines.add("timer " + timerId + " unwanted");
    }

    @Override
    public void onSessionRefused(final long sessionId)
    {
        lines.add("refused " + sessionId);
    }

    @Override
    public void onSnapshotWanted()
    {
        lines.add("snapshot");
    }
}
