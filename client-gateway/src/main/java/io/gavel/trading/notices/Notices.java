package io.gavel.trading.notices;

import io.gavel.client.CorporateActionNotice;
import io.gavel.client.ExecutionReport;
import io.gavel.client.WorthLimit;
import io.gavel.notifier.Notice;
import io.gavel.notifier.Topic;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.WorthType;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.LimitWarning;
import io.gavel.trading.records.Movement;
import io.gavel.trading.records.Update;
import io.gavel.trading.v1.Documents;
import tools.jackson.databind.node.JsonNodeFactory;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Puts what has happened to a trader into words. A notice's data is the private stream's message. */
final class Notices
{
    static final String PERSON_PREFIX = "trader:";

    private final String person;

    /** A notice, and the id of the event that it tells of. */
    record OfEvent(long eventId, Notice notice)
    {
    }

    Notices(final String person)
    {
        this.person = person;
    }

    /** As the notifier names a trader. With his name, since a restore that loses him gives his id to somebody else. */
    static String person(final int participantId, final String name)
    {
        return PERSON_PREFIX + participantId + ":" + name;
    }

    static int participantId(final String person)
    {
        return Integer.parseInt(person.split(":")[1]);
    }

    /** At most one for each event. */
    List<OfEvent> of(final List<Update> updates)
    {
        final List<OfEvent> notices = new ArrayList<>();
        for (int i = 0; i < updates.size(); i++)
        {
            final Update update = updates.get(i);
            if (update instanceof Execution execution)
            {
                ofExecution(execution).ifPresent(notices::add);
            }
            else if (i == 0 || updates.get(i - 1).eventSeq() != update.eventSeq())
            {
                ofMovements(updates.stream().skip(i).takeWhile(each -> each.eventSeq() == update.eventSeq())
                    .map(Movement.class::cast).toList()).ifPresent(notices::add);
            }
        }
        return notices;
    }

    /** The key's id is null where it is not known. */
    OfEvent ofNewKey(final long eventId, final Instant time, final String keyId)
    {
        return new OfEvent(eventId, new Notice(person, Topic.API_KEY, "api_key.added", cause(eventId), time,
            "You have a new API key" + (null == keyId ? "" : ", " + keyId) +
            ": if you did not ask for it, list your keys and revoke it at once.",
            JsonNodeFactory.instance.objectNode().put("type", "key").put("seq", eventId).put("keyId", keyId)
            .toString()));
    }

    OfEvent of(final LimitWarning warning)
    {
        final WorthLimit limit = warning.limit();
        final Long accountId = Scope.ACCOUNT == limit.scope() ? limit.ownerId() : null;
        final String share =
            warning.share().equals(limit.amount()) ? "" : " of the " + number(warning.share()) + " that one shard has";
        final String text = "You have used " + number(warning.used()) + share + " of your limit of " +
            number(limit.amount()) + " " + limit.asset() +
            (WorthType.MAX_DAY_WORTH == limit.type() ? " a day" : " in open orders") +
            (null == accountId ? "." : " on account " + accountId + ".");
        return new OfEvent(warning.eventId(), new Notice(person, Topic.LIMIT, "limit.near", cause(warning.eventId()),
            Instant.EPOCH.plusNanos(warning.timeNs()), text, JsonNodeFactory.instance.objectNode().put("type", "limit")
            .put("limitType", limit.type().name()).put("accountId", accountId).put("asset", limit.asset())
            .put("value", limit.amount().toPlainString()).put("share", warning.share().toPlainString())
            .put("used", warning.used().toPlainString()).toString()));
    }

    Notice ofSymbolChange(final CorporateActionNotice change)
    {
        // With the time, as a restored venue gives out the ids of lost actions again.
        return new Notice(person, Topic.CORPORATE_ACTION, "symbol.changed",
            "action " + change.actionId() + " " + change.timeNs(), Instant.EPOCH.plusNanos(change.timeNs()),
            change.symbol() + ", which you hold, has the new symbol " + change.newSymbol() + ".",
            JsonNodeFactory.instance.objectNode().put("type", "symbol").put("asset", change.symbol())
            .put("newAsset", change.newSymbol()).toString());
    }

    OfEvent ofOperatorsCancel(final Execution cancel)
    {
        return ofCancel(cancel, "was cancelled by the venue's operator");
    }

    private Optional<OfEvent> ofExecution(final Execution execution)
    {
        final ExecutionReport report = execution.report();
        final boolean isBuy = Side.BUY == report.side();
        final String trade = isBuy ? "Your purchase of " : "Your sale of ";
        return switch (report.execType())
        {
            case TRADE -> Optional.of(of(execution, Topic.FILL, "order.filled", (isBuy ? "You bought " : "You sold ") +
                traded(report) +
                (report.leavesQtyLots() > 0 ? ", with " + number(report.leavesQty()) + " still open" : "")));
            case TRADE_CANCEL ->
                Optional.of(of(execution, Topic.FILL, "trade.busted", trade + traded(report) + " was declared void"));
            case TRADE_CORRECT -> Optional.of(of(execution, Topic.FILL, "trade.corrected",
                trade + report.instrument().base().symbol() + " was corrected to " + traded(report)));
            case CANCELED,
                EXPIRED -> Optional.ofNullable(fate(report.cancelReason())).map(fate -> ofCancel(execution, fate));
            default -> Optional.empty();
        };
    }

    /** What became of an order; null where its owner has asked for that, or has it in his order's answer. */
    private static String fate(final CancelReason reason)
    {
        return switch (reason)
        {
            case NONE, NULL_VAL, REQUESTED, MASS_CANCEL, IOC_REMAINDER, FOK_UNFILLABLE, MARKET_REMAINDER,
                MIN_QTY_UNFILLABLE -> null;
            case DAY_ENDED -> "expired at the end of the day";
            case GTD_ENDED -> "expired at the time that you had set";
            case AUCTION_ENDED -> "expired at the end of the auction";
            case BALANCE_EXHAUSTED -> "was cancelled because your balance ran out";
            case SELF_TRADE -> "was cancelled because it would have traded with your own order";
            case VOLATILITY_PAUSE -> "was cancelled because it would have traded outside the allowed range of prices";
            case KILL_SWITCH -> "was cancelled by a kill switch, or because your access was turned off";
            case DISCONNECTED -> "was cancelled because your connection ended";
            case DEAD_MAN -> "was cancelled because your dead man's timer ran out";
            case ACCOUNT_STATUS -> "was cancelled because its account was suspended or closed";
            case DAY_LIMIT -> "was cancelled because it reached your limit for the day or for one order";
            case NO_ROOM -> "was cancelled because the book had no room for its price";
            case DELISTED -> "was cancelled because the instrument was delisted, or moved within the venue";
            case TICK_OR_LOT_CHANGED -> "was cancelled because the instrument's tick or lot changed";
            case CORPORATE_ACTION -> "was cancelled because of a corporate action";
        };
    }

    private OfEvent ofCancel(final Execution cancel, final String fate)
    {
        final ExecutionReport report = cancel.report();
        // An order for an amount of money has no quantity.
        return of(cancel, Topic.CANCEL, ExecType.EXPIRED == report.execType() ? "order.expired" : "order.cancelled",
            (report.cumQtyLots() > 0 ? "The rest of your order to " : "Your order to ") +
            (Side.BUY == report.side() ? "buy " : "sell ") +
            (report.orderQtyLots() > 0 ? number(report.orderQty()) + " " : "") +
            report.instrument().base()
            .symbol() + (report.priceTicks() > 0 ? at(report, report.price()) : "") + " " + fate);
    }

    private OfEvent of(final Execution execution, final Topic topic, final String type, final String text)
    {
        return of(execution, execution.report().timeNs(), topic, type, text, Documents.message(execution));
    }

    private Optional<OfEvent> ofMovements(final List<Movement> movements)
    {
        final Movement first = movements.get(0);
        final Map<String, Object> data = Documents.message(movements);
        if (null != first.corporateAction())
        {
            return Optional.of(of(first, first.timeNs(), Topic.CORPORATE_ACTION, "corporate_action.booked",
                switch (first.corporateAction())
            {
                    case SPLIT -> "A split ";
                    case CASH_DIVIDEND -> null == first.share() ? "A dividend " :
                        "A dividend on " + first.share().symbol() + " ";
                    default -> "A corporate action ";
                } + movements.stream().map(Notices::change).collect(Collectors.joining(" and ")), data));
        }
        if (null != first.carried())
        {
            final String action = switch (first.carried())
            {
                case SHARES -> "a corporate action";
                case DIVIDEND -> "a dividend";
                case CASH_IN_LIEU -> "a split's fraction";
            };
            return Optional.of(of(first, first.timeNs(), Topic.FUNDS, "funds.corrected",
                "A payment was corrected for " + action + ", which " +
                movements.stream().map(Notices::change).collect(Collectors.joining(" and ")), data));
        }
        if (first.changesDebt())
        {
            final String amount = number(first.amount().abs()) + " " + first.asset().symbol();
            final boolean isLent = first.amount().signum() > 0;
            return Optional.of(of(first, first.timeNs(), Topic.FUNDS, isLent ? "debt.incurred" : "debt.paid",
                (isLent ? "You owe a further " + amount + " on" : "You have paid " + amount + " of your debt from") +
                " your account " + first.accountId(), data));
        }
        return switch (first.kind())
        {
            case DEPOSIT -> Optional.of(
                of(first, first.timeNs(), Topic.FUNDS, "funds.deposited", "A deposit " + change(first), data));
            case WITHDRAWAL -> Optional.of(
                of(first, first.timeNs(), Topic.FUNDS, "funds.withdrawn", "A withdrawal " + change(first), data));
            case TRANSFER -> Optional.empty();
        };
    }

    private OfEvent of(final Update update, final long timeNs, final Topic topic, final String type,
        final String text, final Map<String, Object> data)
    {
        return new OfEvent(update.eventId(), new Notice(person, topic, type,
            cause(update.eventId()), Instant.EPOCH.plusNanos(timeNs), text + ".", TradingJson.text(data)));
    }

    private static String cause(final long eventId)
    {
        return "event " + eventId;
    }

    private static String change(final Movement movement)
    {
        final String amount = number(movement.amount().abs()) + " " + movement.asset().symbol();
        return (movement.amount().signum() < 0 ? "took " + amount + " from" : "added " + amount + " to") +
            " your account " + movement.accountId();
    }

    private static String traded(final ExecutionReport report)
    {
        return number(report.lastQty()) + " " + report.instrument().base().symbol() + at(report, report.lastPx());
    }

    private static String at(final ExecutionReport report, final BigDecimal price)
    {
        return " at " + price.toPlainString() + " " + report.instrument().quote().symbol();
    }

    private static String number(final BigDecimal number)
    {
        return number.stripTrailingZeros().toPlainString();
    }
}
