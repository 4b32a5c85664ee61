package io.gavel.engine;

import io.gavel.engine.account.ActionLog;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.session.CommandBatch;
import io.gavel.schema.ActionLogQueryEncoder;
import io.gavel.schema.CalendarQueryEncoder;
import io.gavel.schema.CorporateActionQueryEncoder;
import io.gavel.schema.CorrectTradeEncoder;
import io.gavel.schema.DayRollQueryEncoder;
import io.gavel.schema.DelistInstrumentEncoder;
import io.gavel.schema.DirectoryQueryEncoder;
import io.gavel.schema.EndRestoreReviewEncoder;
import io.gavel.schema.EpochQueryEncoder;
import io.gavel.schema.FeeQueryEncoder;
import io.gavel.schema.FeeTableQueryEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OpenVenueEncoder;
import io.gavel.schema.ResumeEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.Selection;
import io.gavel.schema.SetCapacityEncoder;
import io.gavel.schema.SetDayRollEncoder;
import io.gavel.schema.SetLeiEncoder;
import io.gavel.schema.SetOutsideIdEncoder;
import io.gavel.schema.SetRequiredTermsEncoder;
import io.gavel.schema.SetStrictEncoder;
import io.gavel.schema.SetTickAndLotEncoder;
import io.gavel.schema.SymbolQueryEncoder;
import io.gavel.schema.ThrottledCommandsEncoder;
import io.gavel.venue.Feature;
import io.gavel.venue.OrderParties;
import io.gavel.venue.SchemaVersion;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;
import java.util.List;

import static io.gavel.engine.RandomFlow.INSTRUMENTS;
import static io.gavel.engine.RandomFlow.OPERATOR;

/**
 * A {@link RandomFlow} with everything else that the log can hold: changes of listings, keys, capacity, batches,
 * restores, activations and the remaining queries. A new command of the schema belongs here.
 */
final class WideFlow
{
    // The checks have a fixed number of rows.
    private static final int INSTRUMENTS_MAX = 20;
    private static final int ASSETS_MAX = 9;
    private static final int PARTICIPANTS_MAX = 12;
    private static final List<String> OUTSIDE_IDS = List.of("", "a b", "US0378331005", "US30303M1027", "x".repeat(64));

    private final RandomFlow flow;
    private final Venue venue;
    private final CommandEncoder encoder;
    private final AdminEncoder admin;
    private final FundingFlow funding;
    private final WorthFlow worth;
    private final CommandBatch.Builder batch = new CommandBatch.Builder(0);
    private final int newestBehaviour;
    private int restores;

    WideFlow(final RandomFlow flow)
    {
        this.flow = flow;
        venue = flow.exchange.venue();
        encoder = flow.encoder;
        admin = new AdminEncoder(encoder);
        funding = new FundingFlow(flow);
        worth = new WorthFlow(flow);
        newestBehaviour = venue.behaviour().versionMax();
    }

    /** Most venues are new, and have all rules. The others are upgraded while they trade. */
    void setUp()
    {
        if (dice(3) > 0)
        {
            flow.input.onNewTerm(flow.nowNs(), newestBehaviour, 0);
        }
        flow.setUp();
        flow.activateConditions();
    }

    void step()
    {
        stepParties();
        flow.step();
        final int dice = dice(1_000);
        encoder.why = "test";
        worth.step();
        endRestore();
        if (dice < 60)
        {
            sendBatch(1 + dice(RandomFlow.TRADERS));
        }
        else if (dice < 75)
        {
            flow.send(0 == dice(2) ? OPERATOR : dice(RandomFlow.PARTICIPANTS), query());
        }
        else if (dice < 85)
        {
            final int trader = 1 + dice(RandomFlow.TRADERS);
            final int sender = 0 == dice(2) ? OPERATOR : trader;
            flow.send(sender, key(flow.seq(sender), trader));
        }
        else if (dice < 103)
        {
            flow.send(OPERATOR, listing(flow.seq(OPERATOR)));
        }
        else if (dice < 113)
        {
            flow.send(OPERATOR, correction(flow.seq(OPERATOR)));
        }
        else if (dice < 121)
        {
            flow.send(OPERATOR, setting(flow.seq(OPERATOR)));
        }
        else if (dice < 128)
        {
            changeCluster();
        }
        else if (dice < 132)
        {
            flow.send(OPERATOR, end(begin(new SetOutsideIdEncoder()).clientSeq(flow.seq(OPERATOR))
                .assetId(dice(ASSETS_MAX)).outsideId(OUTSIDE_IDS.get(dice(OUTSIDE_IDS.size()))).why(encoder.why)));
        }
        else if (dice < 150 && venue.behaviour().version() >= Behaviour.EIGHTH)
        {
            final int trader = 1 + dice(RandomFlow.TRADERS);
            encoder.nextActionId = venue.corporateAction().actionId + 1 - dice(3);
            flow.send(trader, encoder.withDeadline(flow.orders.next(trader)));
            encoder.nextActionId = 0;
        }
        else if (dice >= 844 && dice < 848)
        {
            new FixFlow(flow).run();
        }
        else if (dice >= 848 && dice < 850 && venue.behaviour().has(Feature.STAFF_LOGONS))
        {
            new StaffFlow(flow).run();
            new TwoPersonFlow(flow).run();
        }
        else if (dice >= 850)
        {
            funding.step();
        }
    }

    // They stay for the next orders and replaces, whoever sends them. Most requirements end soon, so trading goes on.
    private void stepParties()
    {
        if (!venue.behaviour().has(Feature.ORDER_PARTIES))
        {
            return;
        }
        encoder.parties = 0 == dice(2) ? null : SomeParties.any(this::dice)
            .withShortSale(0 == dice(10) ? OrderParties.ShortSale.values()[dice(3)] : null);
        if (0 == dice(100))
        {
            final int id = dice(RandomFlow.TRADERS + 2);
            flow.send(OPERATOR, end(0 == dice(3) ?
                begin(new SetLeiEncoder()).clientSeq(flow.seq(OPERATOR)).participantId(id).why("test")
                    .lei(List.of("", "X", SomeParties.LEI).get(dice(3))) :
                begin(new SetRequiredTermsEncoder()).clientSeq(flow.seq(OPERATOR)).participantId(id).why("test")
                    .requiredTerms((short)(0 == dice(6) ? dice(20) : 0))));
        }
    }

    private int dice(final int sides)
    {
        return flow.random.nextInt(sides);
    }

    // A batch has no command of another kind, and now and then one of its sequences is not due.
    private void sendBatch(final int trader)
    {
        if (venue.behaviour().version() < Behaviour.SEVENTH)
        {
            return;
        }
        batch.clear();
        for (int left = 2 + dice(6); left > 0; left--)
        {
            final int length = encoder.withDeadline(flow.orders.next(trader));
            final long seq = flow.seq(trader) + batch.count() + (0 == dice(50) ? dice(3) - 1 : 0);
            encoder.buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, seq, ByteOrder.LITTLE_ENDIAN);
            batch.add(encoder.buffer, 0, length);
        }
        encoder.buffer.putBytes(0, batch.buffer(), 0, batch.length());
        flow.send(trader, batch.length());
    }

    private int query()
    {
        return switch (dice(10))
        {
            case 0 -> encoder.assetQuery(dice(8) - 1);
            case 1 -> encoder.apiKeyQuery(0 == dice(2) ? "" : keyId());
            case 2 -> end(begin(new CalendarQueryEncoder()).groupId(dice(4) - 1));
            case 3 -> end(begin(new FeeQueryEncoder()));
            case 4 -> end(begin(new FeeTableQueryEncoder()).fromRow(dice(5) - 1));
            case 5 -> end(0 == dice(2) ?
                begin(new DayRollQueryEncoder()) : begin(new SymbolQueryEncoder()).symbol("USD"));
            case 6 -> end(begin(new EpochQueryEncoder()));
            case 7 -> end(begin(new ActionLogQueryEncoder()).afterActionId(dice(6) - 1));
            case 8 -> end(begin(new DirectoryQueryEncoder()).afterId(dice(8) - 2).ownerId(dice(8) - 1)
                .selection(Selection.values()[dice(Selection.values().length)]).name(0 == dice(2) ? "" : "operator"));
            default -> end(begin(new CorporateActionQueryEncoder()));
        };
    }

    private int key(final long seq, final int trader)
    {
        return switch (dice(4))
        {
            case 0, 1 -> admin.addApiKey(seq, trader, keyId(), dice(2) * (flow.nowNs() + dice(1_000_000_000) - 1_000));
            case 2 -> admin.resealApiKey(seq, keyId(), dice(2), dice(2));
            default -> admin.revokeApiKey(seq, keyId());
        };
    }

    private String keyId()
    {
        return "key" + dice(6);
    }

    // What is delisted is soon listed again. Ticks and lots stay near the first ones, so that the accounts can pay.
    private int listing(final long seq)
    {
        final Instrument first = venue.instruments().get(1 + dice(INSTRUMENTS));
        final Instrument newest = venue.instruments().get(flow.instrumentId(first.instrumentId()));
        final long tick = first.tickSize() / 20 * (20 + dice(2));
        final long lot = first.lotSize() * (1 + dice(2));
        final boolean hasRoom = venue.instruments().count() < INSTRUMENTS_MAX;
        if (hasRoom && newest.trading().isDelisted)
        {
            return encoder.addInstrument(seq, venue.instruments().symbols().symbol(newest.instrumentId()),
                first.baseAssetId(), first.quoteAssetId(), first.tickSize(), lot);
        }
        final int dice = hasRoom ? dice(12) : Integer.MAX_VALUE;
        if (0 == dice)
        {
            return end(begin(new DelistInstrumentEncoder()).clientSeq(seq).why(encoder.why)
                .instrumentId(0 == dice(4) ? dice(INSTRUMENTS_MAX) : newest.instrumentId()));
        }
        // Most have a tick that is refused, as each change uses up an instrument.
        return end(begin(new SetTickAndLotEncoder()).clientSeq(seq).why(encoder.why)
            .tickSize(dice < 3 ? tick : -dice(2)).lotSize(lot)
            .instrumentId(0 == dice(8) ? first.instrumentId() : newest.instrumentId()));
    }

    // It counts in the tick and lot that the trade's symbol has now.
    private int correction(final long seq)
    {
        final long number = Math.max(1, venue.matchId() - dice(60));
        final int tradedId = venue.trades().contains(number) ? venue.trades().peek(number).instrumentId() : 1;
        final Instrument units = venue.instruments().get(flow.instrumentId(tradedId));
        return end(begin(new CorrectTradeEncoder()).clientSeq(seq).matchId(venue.lineage().trades().id(number))
            .priceTicks(95 + dice(11)).quantityLots(1 + dice(4)).tickSize(units.tickSize()).lotSize(units.lotSize())
            .why(encoder.why));
    }

    private int setting(final long seq)
    {
        return switch (dice(7))
        {
            case 0 -> end(begin(new SetStrictEncoder()).clientSeq(seq).strict((short)dice(2)).why(encoder.why));
            case 1 -> end(begin(new SetCapacityEncoder()).clientSeq(seq).capacityBytes(capacity()).why(encoder.why));
            case 2 -> dayRoll(seq);
            case 3 -> encoder.takeSnapshot(seq);
            case 4 -> encoder.hashState(seq);
            case 5 -> encoder.addAsset(seq, newSymbol(), dice(14));
            default -> encoder.addParticipant(
                seq, "p" + Math.min(venue.participants().count() + 1, PARTICIPANTS_MAX), Role.TRADER, 4096);
        };
    }

    // One with a suffix, or the one that an action has given up or kept.
    private String newSymbol()
    {
        final ActionLog log = venue.assets().actionLog();
        return venue.assets().count() >= ASSETS_MAX ? "?" :
            log.count() > 0 && 0 == dice(2) ? log.row(dice(log.count())).symbol() :
            "A" + venue.assets().count() + (0 == dice(2) ? "" : "$B");
    }

    // Mostly within the next seconds, so that days do roll.
    private int dayRoll(final long seq)
    {
        final long second = flow.nowNs() / 1_000_000_000 + 1 + dice(0 == dice(4) ? 86_400 : 3);
        final SetDayRollEncoder command = begin(new SetDayRollEncoder()).clientSeq(seq).zone("UTC").why(encoder.why)
            .secondOfDay(0 == dice(5) ? -1 : (int)(second % 86_400));
        command.transitionsCount(1).next().atUtcSecond(0).offsetSecond(0);
        return end(command);
    }

    // Mostly with room to spare, and sometimes so little that orders are refused. Measuring would change the state.
    private long capacity()
    {
        final long usedBytes = Math.max(venue.capacity().usedBytes(), 1 << 20);
        return 0 == dice(4) ? usedBytes * 32 / 31 + dice(100_000) : usedBytes * (3 + dice(8));
    }

    private void endRestore()
    {
        if (venue.afterRestore().isClosed() && 0 == dice(10))
        {
            flow.send(OPERATOR, end(begin(new OpenVenueEncoder()).clientSeq(flow.seq(OPERATOR)).why(encoder.why)));
        }
        if (venue.afterRestore().awaitsReview && 0 == dice(30))
        {
            flow.send(
                OPERATOR, end(begin(new EndRestoreReviewEncoder()).clientSeq(flow.seq(OPERATOR)).why(encoder.why)));
        }
    }

    // What comes from the nodes, or follows a change of theirs.
    private void changeCluster()
    {
        final Lineage lineage = venue.lineage();
        switch (dice(8))
        {
            case 0 -> flow.input.onNewTerm(flow.nowNs(), newestBehaviour, ++restores);
            case 1, 2 ->
            {
                final var notice = new NodeNotice(1L << 30 + dice(2), 1L << 27, 0 == dice(10), 2 * restores).encode();
                flow.input.onMessage(0, notice, notice.capacity(), flow.nowNs());
            }
            case 3 -> flow.send(1 + dice(RandomFlow.TRADERS), end(begin(new ResumeEncoder()).connectionId(dice(2))
                .sdkVersion(1).venueId(lineage.venueId()).epoch(dice(2) * lineage.epoch())));
            case 4 -> throttle(1 + dice(RandomFlow.TRADERS));
            default -> flow.activate(Math.min(venue.behaviour().version() + 1, newestBehaviour));
        }
    }

    // Some of the commands may have been executed, or leave a gap.
    private void throttle(final int trader)
    {
        final ThrottledCommandsEncoder held =
            begin(new ThrottledCommandsEncoder()).clientSeq(flow.seq(trader) + 1 - dice(4));
        held.ownersCount(1).next().participantId(trader).commands(1 + dice(6));
        flow.send(trader, end(held));
    }

    private <E extends MessageEncoderFlyweight> E begin(final E message)
    {
        return GoldenListings.begin(encoder, message);
    }

    // As the SDK sends it.
    private int end(final MessageEncoderFlyweight message)
    {
        return SchemaVersion.rewriteAsOldest(
            encoder.buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }
}
