package io.gavel.engine;

import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.ActionLogQueryEncoder;
import io.gavel.schema.CorporateActionQueryEncoder;
import io.gavel.schema.CorrectTradeEncoder;
import io.gavel.schema.DayRollQueryEncoder;
import io.gavel.schema.DayRollReplyDecoder;
import io.gavel.schema.DayRollSetDecoder;
import io.gavel.schema.DayRolledDecoder;
import io.gavel.schema.DelistInstrumentEncoder;
import io.gavel.schema.FeeTableQueryEncoder;
import io.gavel.schema.FeeTableReplyDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrderCancelReplaceRequestEncoder;
import io.gavel.schema.SetDayRollEncoder;
import io.gavel.schema.SetOutsideIdEncoder;
import io.gavel.schema.SetTickAndLotEncoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.List;
import java.util.Map;

import static io.gavel.engine.GoldenScript.number;

/** The words of golden scripts for delisting, ticks and lots, days that roll and the table of fees. */
final class GoldenListings
{
    private static final int ZEROED_BYTES = 1_024;

    private GoldenListings()
    {
    }

    /** Writes a command or a query, and gives its length: -1 for another word. */
    static int encode(
        final CommandEncoder to, final String word, final List<String> plain, final Map<String, String> named,
        final long seq)
    {
        final int instrument = (int)number(named, "i", 1);
        final long tick = number(named, "tick-size", number(named, "tick", 1) * CommandEncoder.TICK);
        final MessageEncoderFlyweight message = switch (word)
        {
            case "delist" -> begin(to, new DelistInstrumentEncoder()).clientSeq(seq).instrumentId(instrument)
                .why(to.why);
            case "tick-and-lot" -> begin(to, new SetTickAndLotEncoder()).clientSeq(seq).instrumentId(instrument)
                .tickSize(tick).lotSize(number(named, "lot", 1)).why(to.why);
            case "replace-in" -> begin(to, new OrderCancelReplaceRequestEncoder()).clientSeq(seq)
                .priceTicks(GoldenScript.price(plain.get(0))).orderQtyLots(GoldenScript.lots(plain.get(0)))
                .instrumentId(instrument).origClOrdId(named.get("id")).clOrdId("");
            case "correct-in" -> begin(to, new CorrectTradeEncoder()).clientSeq(seq)
                .matchId(Long.parseLong(plain.get(0))).priceTicks(GoldenScript.price(plain.get(1)))
                .quantityLots(GoldenScript.lots(plain.get(1))).tickSize(tick).lotSize(number(named, "lot", 1))
                .why(to.why);
            case "roll" -> roll(begin(to, new SetDayRollEncoder()).clientSeq(seq).why(to.why), plain, named);
            case "roll?" -> begin(to, new DayRollQueryEncoder());
            case "action?" -> begin(to, new CorporateActionQueryEncoder());
            case "actions?" -> begin(to, new ActionLogQueryEncoder()).afterActionId(number(named, "after", 0));
            case "outside-id" -> begin(to, new SetOutsideIdEncoder()).clientSeq(seq)
                .assetId((int)number(named, "asset", 0)).outsideId(plain.get(1)).why(to.why);
            case "fees?" -> begin(to, new FeeTableQueryEncoder());
            default -> null;
        };
        final int behaviour = message instanceof CorporateActionQueryEncoder ? Behaviour.SIXTH :
            message instanceof ActionLogQueryEncoder || message instanceof SetOutsideIdEncoder ?
            Behaviour.EIGHTH : Behaviour.FIFTH;
        return null == message ? -1 : SchemaVersion.under(behaviour).rewrite(
            to.buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }

    // roll TIME|never [offset=SECONDS] [moved=TIME to=SECONDS]
    private static SetDayRollEncoder roll(
        final SetDayRollEncoder command, final List<String> plain, final Map<String, String> named)
    {
        final SetDayRollEncoder.TransitionsEncoder rows = command.zone("Zone")
            .secondOfDay("never".equals(plain.get(0)) ? -1 : GoldenTime.secondOfDay(plain.get(0)))
            .transitionsCount(named.containsKey("moved") ? 2 : 1);
        rows.next().atUtcSecond(0).offsetSecond((int)number(named, "offset", 0));
        if (named.containsKey("moved"))
        {
            rows.next().atUtcSecond(number(named, "moved", 0) / 1_000_000_000)
                .offsetSecond((int)number(named, "to", 0));
        }
        return command;
    }

    /** Begins a message whose fields are all zero. */
    static <E extends MessageEncoderFlyweight> E begin(final CommandEncoder to, final E message)
    {
        to.buffer.setMemory(0, ZEROED_BYTES, (byte)0);
        new MessageHeaderEncoder().wrap(to.buffer, 0).blockLength(message.sbeBlockLength())
            .templateId(message.sbeTemplateId()).schemaId(message.sbeSchemaId()).version(message.sbeSchemaVersion());
        message.wrap(to.buffer, MessageHeaderEncoder.ENCODED_LENGTH);
        return message;
    }

    /** An event or a reply as a line; their template ids differ. */
    static String text(final DirectBuffer buffer, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        switch (header.templateId())
        {
            case InstrumentDelistedDecoder.TEMPLATE_ID:
                final InstrumentDelistedDecoder gone =
                    new InstrumentDelistedDecoder().wrapAndApplyHeader(buffer, offset, header);
                return gone.eventSeq() + " InstrumentDelisted i" + gone.instrumentId() + " successor=" +
                    gone.successorId();

            case DayRollSetDecoder.TEMPLATE_ID:
                final DayRollSetDecoder set = new DayRollSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                return (set.eventSeq() + " DayRollSet " + set.secondOfDay() + " " + set.zone()).strip();

            case DayRolledDecoder.TEMPLATE_ID:
                final DayRolledDecoder rolled = new DayRolledDecoder().wrapAndApplyHeader(buffer, offset, header);
                return rolled.eventSeq() + " DayRolled at " + time(rolled.timeNs()) + " next " +
                    time(rolled.nextRollNs());

            case DayRollReplyDecoder.TEMPLATE_ID:
                final DayRollReplyDecoder roll = new DayRollReplyDecoder().wrapAndApplyHeader(buffer, offset, header);
                return ("DayRollReply " + roll.secondOfDay() + " " + roll.zone()).strip();

            default:
                final FeeTableReplyDecoder fees = new FeeTableReplyDecoder().wrapAndApplyHeader(buffer, offset, header);
                final StringBuilder text = new StringBuilder("FeeTableReply a" + fees.feeAccountId());
                fees.rates().forEach((row) -> text.append(" [P" + row.participantId() + " class=" + row.feeClass() +
                    " " + row.makerRate() + " " + row.takerRate() + " " + row.auctionRate() + "]"));
                return text.toString();
        }
    }

    private static String time(final long timeNs)
    {
        final long minutes = timeNs / 60_000_000_000L;
        return String.format("%d+%02d:%02d", minutes / 1_440, minutes / 60 % 24, minutes % 60);
    }
}
