package io.gavel.chaos.simulation;

import io.gavel.client.Payment;
import io.gavel.client.Report;
import io.gavel.schema.PaymentStatus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import static io.gavel.chaos.simulation.SimulationFailure.require;

/** What is true outside the venue. No restore takes any of it back. */
final class World
{
    final WorldVenue venue;
    final WorldBooks books = new WorldBooks();
    /** The first is the cash. */
    final List<WorldAsset> assets = new ArrayList<>();
    final List<WorldCustomer> customers = new ArrayList<>();
    final List<WorldWish> wishes = new ArrayList<>();
    /** The lists of both banks and of staff, oldest first. */
    final List<WorldPayment> payments = new ArrayList<>();

    private final Set<Sight> sights;
    private final Map<String, Object> named = new HashMap<>();

    /** What must have happened in some seeds, or they prove little. */
    enum Sight
    {
        TRADE_LOST, CUSTOMER_LOST, LISTING_LOST, CHANGE_OF_CUSTODIAN_LOST, SPLIT_LOST, DIVIDEND_LOST, RENAME_LOST,
        BANKS_PAYMENT_LOST, PAYMENT_BY_HAND_LOST, DECLINE_LOST, LOST_WISH_REPEATED, PAYMENT_AHEAD_OF_ACTION,
        ACTION_AWAITS_CUSTODIAN, OLD_SYMBOL_REPORTED, FORMER_CUSTODIAN_PAID, OTHERS_WITHDRAWAL_KEPT,
        REVERSAL_AFTER_ACTION, DEBTOR_REFUSED, DEBT_IN_ACTION, DEBT_ENDED_BY_STAFF, STOPPED_TAKE_REFUSED,
        ACCOUNT_CLOSED, DEPOSIT_SENT_BACK, OWN_TRANSFER, PAYMENT_AFTER_ITS_ACTION, PAYMENT_PLACED, LIST_BOOKED_BY_STAFF
    }

    World(final WorldVenue venue, final Set<Sight> sights)
    {
        this.venue = venue;
        this.sights = sights;
    }

    int dice(final int sides)
    {
        return venue.scene.dice(sides);
    }

    boolean oneIn(final int times)
    {
        return 0 == dice(times);
    }

    <T> T any(final List<T> choices)
    {
        return venue.scene.any(choices);
    }

    /** One of the choices that fit, if any does. */
    <T> Optional<T> any(final List<T> choices, final Predicate<T> fits)
    {
        final List<T> fitting = choices.stream().filter(fits).toList();

        return fitting.isEmpty() ? Optional.empty() : Optional.of(any(fitting));
    }

    /** There are few amounts, so that different payments often look alike. */
    long amount(final WorldAsset asset)
    {
        return (1 + dice(4)) * (asset == cash() ? 100L : 10L);
    }

    WorldAsset cash()
    {
        return assets.get(0);
    }

    WorldAsset anyAsset()
    {
        return oneIn(4) ? cash() : any(assets, WorldAsset::isListed).orElseThrow();
    }

    WorldAsset asset(final int assetId)
    {
        return (WorldAsset)named.get("asset " + assetId);
    }

    WorldWish wish(final Payment withdrawal)
    {
        return (WorldWish)named.get("payment " + withdrawal.paymentId());
    }

    /** The row of a list that a payment stands for. What was paid counts before what was declined. */
    WorldPayment row(final Payment payment)
    {
        return named.get("payment " + payment.paymentId()) instanceof WorldPayment deposit ? deposit :
            payments.stream().filter((each) -> !each.isDeposit() && each.withdrawal.paymentId() == payment.paymentId())
            .min(Comparator.comparing((each) -> PaymentStatus.DECLINED == each.status)).orElseThrow();
    }

    /** The venue has given something an id. */
    void name(final String kind, final long id, final Object thing)
    {
        final Object first = named.computeIfAbsent(kind + " " + id, (key) -> thing);
        require(first == thing, () -> kind + " " + id + " names two things: " + first + " and " + thing);
    }

    /** Whether the venue has all of these payments as they stand. */
    boolean areBooked(final Predicate<WorldPayment> which)
    {
        return payments.stream().allMatch((each) -> each.isBooked || !which.test(each));
    }

    /** Whether a customer has less than nothing of an asset without an amount, and the venue has been told why. */
    boolean isShort(final WorldCustomer customer, final WorldAsset asset, final long amount)
    {
        return books.owned(customer, asset) < amount && assets.stream().noneMatch((each) -> each.isReplayed) &&
            areBooked((each) -> each.account.owner == customer &&
            (each.asset == asset || asset.isCash() && each.era.actionsBefore() < each.asset.actions.size()));
    }

    boolean isDebtor(final WorldCustomer customer)
    {
        return assets.stream().anyMatch((each) -> isShort(customer, each, 0));
    }

    void see(final Sight sight, final boolean isSeen)
    {
        if (isSeen)
        {
            sights.add(sight);
        }
    }

    /** Waits for an answer, and traces it. */
    <R extends Report> R call(final String what, final Object subject, final CompletableFuture<R> answer)
    {
        final R report = venue.await(answer);
        venue.scene.trace.line(
            () -> "world: " + what + " " + subject + ": " + report.rejectReason() + " at " + report.eventSeq());

        return report;
    }
}
