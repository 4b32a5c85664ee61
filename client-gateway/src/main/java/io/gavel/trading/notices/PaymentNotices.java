package io.gavel.trading.notices;

import io.gavel.client.Payment;
import io.gavel.notifier.Notice;
import io.gavel.notifier.Topic;
import io.gavel.schema.PaymentStatus;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.records.Movement;
import io.gavel.trading.records.NewDestination;
import io.gavel.trading.records.PaymentUpdate;
import io.gavel.trading.records.Update;
import io.gavel.trading.v1.Documents;
import io.gavel.trading.v1.FundingDocuments;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Puts one trader's payments and destinations into words. Where a payment moves money, only the movement that follows
 * it is told. So it is told once, also by a gateway that begins between the two events. For one thread.
 */
final class PaymentNotices
{
    private final String person;
    // The newest change of a payment, and the last of the events that have come of it. Null before the first.
    private Payment cause;
    private long lastSeq;
    private boolean isMoved;
    // Whether it has made a debt, and whether its own amount has left the account.
    private boolean hasLent;
    private boolean hasTaken;
    // The newest event that has lent something without a payment.
    private long loanId = -1;

    PaymentNotices(final String person)
    {
        this.person = person;
    }

    static Notice forCustodian(final String person, final Payment withdrawal)
    {
        return notice(person, Topic.FUNDS, "withdrawal.requested", withdrawal.changeId(), withdrawal.changedNs(),
            "Withdrawal " + withdrawal.paymentId() + " may be taken",
            Map.of("type", "payment", "payment", FundingDocuments.payment(withdrawal))).notice();
    }

    /** None where money moves, where the trader has cancelled, and for the steps on the way. */
    List<Notices.OfEvent> of(final PaymentUpdate update)
    {
        cause = update.payment();
        lastSeq = update.eventSeq();
        isMoved = update.isMoved();
        hasLent = false;
        hasTaken = false;
        final String withdrawal =
            "withdrawal of " + amount(cause.amount()) + " to " + place(cause.address(), cause.tag());
        return isMoved ? List.of() : switch (cause.status())
        {
            case AWAITING_APPROVAL, REQUESTED -> null != update.previousStatus() ? List.of() :
                of(update, "withdrawal.requested", "You have asked for a " + withdrawal + ": if that was not you, " +
                "cancel it and revoke your keys at once");
            case FAILED -> of(update, "withdrawal.failed", "Your " + withdrawal + " has failed, and is no longer held");
            case DECLINED ->
                of(update, "withdrawal.declined", "Your " + withdrawal + " was declined, and is no longer held");
            default -> List.of();
        };
    }

    private List<Notices.OfEvent> of(final PaymentUpdate update, final String type, final String text)
    {
        return List.of(notice(
            person, Topic.FUNDS, type, update.eventId(), cause.changedNs(), text, FundingDocuments.message(update)));
    }

    /** It has the topic of a new API key, as a thief needs both, and such a notice never waits for a digest. */
    Notices.OfEvent of(final NewDestination added)
    {
        final Map<String, Object> data = new TreeMap<>(Map.of("type", "destination", "seq", added.eventId(),
            "asset", added.asset().symbol(), "address", added.address()));
        data.compute("tag", (name, none) -> added.tag().isEmpty() ? null : added.tag());
        return notice(person, Topic.API_KEY, "destination.added", added.eventId(), added.timeNs(),
            "You have a new destination for " + added.asset().symbol() + ", " + place(added.address(), added.tag()) +
            ": if you did not register it, remove it and revoke your keys at once", data);
    }

    /** Gives the usual notices of some updates, but in other words where a payment has caused a movement. */
    List<Notices.OfEvent> explain(final List<Update> updates, final List<Notices.OfEvent> usual)
    {
        final Map<Long, Notices.OfEvent> byEvent = new LinkedHashMap<>();
        usual.forEach(each -> byEvent.put(each.eventId(), each));
        for (final Update update : updates)
        {
            if (update instanceof Movement movement && null != movement.carried())
            {
                // It keeps its own words, and what follows it may still have come of the payment.
                lastSeq += movement.eventSeq() == lastSeq + 1 ? 1 : 0;
            }
            else if (update instanceof Movement movement && isCaused(movement))
            {
                byEvent.put(movement.eventId(), of(movement));
                lastSeq = movement.eventSeq();
                hasLent |= movement.amount().signum() > 0 && PaymentStatus.CREDITED != cause.status();
                hasTaken |= movement.amount().signum() < 0;
            }
            else if (update instanceof Movement movement && movement.changesDebt())
            {
                loanId = movement.amount().signum() > 0 ? movement.eventId() : loanId;
            }
            else if (update instanceof Movement && update.eventId() == loanId + 1)
            {
                // A split lends the further shares that are owed, and takes them out again. That is no withdrawal.
                byEvent.remove(update.eventId());
            }
        }
        return List.copyOf(byEvent.values());
    }

    // Another command would begin with its report, and so leave a gap. But a debt suspends the account, and is paid
    // from what its orders held only after their cancels.
    private boolean isCaused(final Movement movement)
    {
        return null != cause && movement.accountId() == cause.accountId() &&
            movement.asset().assetId() == cause.asset().assetId() && Movement.Kind.TRANSFER != movement.kind() &&
            (movement.eventSeq() == lastSeq + 1 ||
            hasLent && movement.amount().signum() < 0 && movement.timeNs() == cause.changedNs());
    }

    // A debt arises before money leaves, and is paid after money has come or is released.
    private Notices.OfEvent of(final Movement movement)
    {
        final String amount = amount(movement.amount().abs());
        final String account = "your account " + movement.accountId();
        if (movement.amount().signum() > 0)
        {
            return PaymentStatus.CREDITED == cause.status() ?
                ofOwn(movement, "funds.deposited", "A deposit", " added " + amount + " to " + account) :
                of(movement, "debt.incurred", "You owe " + amount + ", which " + account + " no longer had");
        }
        if (!hasTaken && PaymentStatus.REVERSED == cause.status())
        {
            return of(movement, "funds.reversed", "A deposit was reversed, which took " + amount + " from " + account);
        }
        if (!hasTaken && PaymentStatus.COMPLETED == cause.status())
        {
            return ofOwn(movement, "funds.withdrawn", "A withdrawal", " took " + amount +
                (0 == cause.fee().signum() ? "" : " and a fee of " + amount(cause.fee())) + " from " + account);
        }
        return of(movement, "debt.paid", "You have paid " + amount + " of your debt from " + account);
    }

    private Notices.OfEvent ofOwn(final Movement movement, final String type, final String subject, final String change)
    {
        return !isMoved ? of(movement, type, subject + change) :
            of(movement, "funds.corrected", "A payment was corrected for a corporate action, which" + change);
    }

    private Notices.OfEvent of(final Movement movement, final String type, final String text)
    {
        final Map<String, Object> data = new LinkedHashMap<>(Documents.message(List.of(movement)));
        data.put("payment", FundingDocuments.payment(cause));
        return notice(person, Topic.FUNDS, type, movement.eventId(), movement.timeNs(), text, data);
    }

    private static Notices.OfEvent notice(final String person, final Topic topic, final String type,
        final long eventId, final long timeNs, final String text, final Map<String, Object> data)
    {
        return new Notices.OfEvent(eventId, new Notice(person, topic, type, "event " + eventId,
            Instant.EPOCH.plusNanos(timeNs), text + ".", TradingJson.text(data)));
    }

    private String amount(final BigDecimal amount)
    {
        return amount.stripTrailingZeros().toPlainString() + " " + cause.asset().symbol();
    }

    private static String place(final String address, final String tag)
    {
        return address + (tag.isEmpty() ? "" : " with the tag " + tag);
    }
}
