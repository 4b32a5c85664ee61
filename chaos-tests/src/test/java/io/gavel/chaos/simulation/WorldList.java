package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.Payment;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import static io.gavel.chaos.simulation.SimulationFailure.require;
import static io.gavel.schema.PaymentStatus.COMPLETED;
import static io.gavel.schema.PaymentStatus.DECLINED;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static io.gavel.schema.PaymentStatus.TAKEN;

/**
 * The list of a bank or of staff, and how the venue is told of it. One bank's program gives no optional field.
 */
final class WorldList
{
    static final int STAFF_ID = 0;

    final int payerId;
    final List<WorldPayment> rows = new ArrayList<>();

    private final World world;
    private final WorldVenue venue;
    // Null for staff.
    private final ShardClient client;
    private final Map<WorldAsset, Integer> notedEpochs = new HashMap<>();
    private final Map<Integer, String> notedVersions = new HashMap<>();

    WorldList(final World world, final int payerId)
    {
        this.world = world;
        this.payerId = payerId;
        venue = world.venue;
        client = isOfStaff() ? null : venue.connect(payerId);
    }

    boolean isOfStaff()
    {
        return STAFF_ID == payerId;
    }

    FundingDesk ownDesk()
    {
        return isOfStaff() ? staffsDesk() : client.api().funding();
    }

    private FundingDesk staffsDesk()
    {
        final FundingDesk desk = venue.operator().funding();

        return isOfStaff() ? desk.forStaff() : desk.forCustodian(payerId);
    }

    boolean has(final Payment withdrawal)
    {
        return rows.stream()
            .anyMatch((each) -> !each.isDeposit() && each.withdrawal.paymentId() == withdrawal.paymentId());
    }

    /** Both banks count their references in the same way. */
    WorldPayment add(final WorldAccount account, final WorldAsset asset, final long amount)
    {
        final WorldPayment row =
            new WorldPayment(payerId, (isOfStaff() ? "hand-" : "wire-") + rows.size(), account, asset, amount);
        rows.add(row);
        world.payments.add(row);

        return row;
    }

    /** Adds a withdrawal that the venue has just given a status. */
    WorldPayment add(final Payment withdrawal, final PaymentStatus status, final AdminReport report)
    {
        final WorldWish wish = world.wish(withdrawal);
        require(wish.name.equals(withdrawal.address()) && wish.amount == withdrawal.amount().longValueExact() &&
            wish.asset == world.asset(withdrawal.asset().assetId()), () -> wish + " has become " + withdrawal);
        final WorldPayment row = add(wish.account, wish.asset, wish.amount);
        row.withdrawal = withdrawal;
        row.change(status);
        onAccepted(row, report);

        return row;
    }

    void sendBack(final WorldPayment deposit)
    {
        deposit.change(REVERSED);
        world.books.takeBack(deposit);
    }

    /** Sends a report again, as after a crash. */
    void repeat()
    {
        world.any(rows, (each) -> TAKEN != each.status && DECLINED != each.status).ifPresent((row) ->
        {
            row.isDue = true;
            tell(row);
        });
    }

    /** Tells the venue of up to so many rows, the deposits first. */
    void tellDue(final int countMax)
    {
        rows.stream().filter((each) -> each.isDue).sorted(Comparator.comparing((each) -> !each.isDeposit()))
            .limit(countMax).toList().forEach(this::tell);
    }

    /** A round of a bank's program, which learns of a restore only from the venue. */
    void work(final int countMax)
    {
        final List<FundedAsset> due = venue.await(ownDesk().assets()).stream()
            .filter((each) -> each.isAskerDue() || each.isUnreconciled() && each.terms().custodianId() == payerId)
            .toList();
        for (final FundedAsset funded : due)
        {
            final int epoch = funded.unreconciledEpoch();
            if (!Objects.equals(epoch, notedEpochs.put(world.asset(funded.asset().assetId()), epoch)))
            {
                rowsIn(funded).forEach(WorldPayment::onRestore);
            }
            final String version = funded.asset().symbol() + " " + funded.assetVersion();
            if (!version.equals(notedVersions.put(funded.asset().assetId(), version)))
            {
                rowsIn(funded).forEach((each) -> each.lastAnswer = null);
            }
        }
        tellDue(countMax);
        for (final FundedAsset funded : due)
        {
            // What comes after a lost action has to wait until staff has repeated that.
            if (rowsIn(funded).allMatch((each) -> !each.isDue || RejectReason.NOT_RECONCILED == each.lastAnswer))
            {
                world.call("end of", List.of(payerId, funded.asset()),
                    ownDesk().endReconciliation(funded.asset().symbol(), funded.unreconciledEpoch()));
            }
        }
    }

    /** Staff books the bank's list of an asset, and ends its part. */
    void bookByStaff(final FundedAsset funded)
    {
        rowsIn(funded).forEach(WorldPayment::onRestore);
        rowsIn(funded).sorted(Comparator.comparing((each) -> !each.isDeposit())).forEach((each) -> tell(each, true));
        if (rowsIn(funded).noneMatch((each) -> each.isDue))
        {
            world.see(World.Sight.LIST_BOOKED_BY_STAFF, true);
            world.call("staff's end of", List.of(payerId, funded.asset()),
                staffsDesk().endReconciliation(funded.asset().symbol(), funded.unreconciledEpoch()));
        }
    }

    private Stream<WorldPayment> rowsIn(final FundedAsset funded)
    {
        return rows.stream().filter((each) -> each.asset.id == funded.asset().assetId());
    }

    /** A row names its asset by the symbol of its day, as long as the venue knows that symbol. */
    void tell(final WorldPayment row)
    {
        tell(row, isOfStaff());
    }

    private void tell(final WorldPayment row, final boolean isByStaff)
    {
        final Asset namesake = isByStaff && row.isVersionVoid() ? null : venue.asset(row.era.symbol());
        final boolean isPast = row.era.actionsBefore() < row.asset.actionsBooked || venue.isSharded();
        final Asset asset = null == namesake && isPast ? venue.asset(row.asset.symbol()) : namesake;
        if (null == asset)
        {
            row.lastAnswer = RejectReason.NOT_RECONCILED;
            return;
        }
        world.see(World.Sight.OLD_SYMBOL_REPORTED, isPast && asset.assetId() != row.asset.id);
        final AdminReport report = send(row, asset, isByStaff);
        if (RejectReason.NOT_PERMITTED == report.rejectReason() && !isByStaff)
        {
            // The asset has another custodian, so the bank asks staff.
            tell(row, true);
            return;
        }
        if (RejectReason.REFERENCE_REUSED == report.rejectReason() && isLikeOtherBanks(row))
        {
            row.reference += "-of-" + payerId;
            tell(row, isByStaff);
            return;
        }
        row.lastAnswer = report.rejectReason();
        world.see(World.Sight.PAYMENT_AHEAD_OF_ACTION, RejectReason.NOT_RECONCILED == row.lastAnswer);
        final boolean isTooLateToDecline =
            DECLINED == row.status && RejectReason.WRONG_PAYMENT_STATUS == row.lastAnswer;
        if (!report.isRejected() || isTooLateToDecline)
        {
            onAccepted(row, report);
        }
        else if (row.isDeposit() && RejectReason.ACCOUNT_CLOSED == row.lastAnswer)
        {
            world.see(World.Sight.DEPOSIT_SENT_BACK, true);
            sendBack(row);
        }
    }

    private boolean isLikeOtherBanks(final WorldPayment row)
    {
        return row.isDeposit() && world.payments.stream().anyMatch((each) -> each.isDeposit() &&
            each.payerId != payerId && each.reference.equals(row.reference) && each.account == row.account &&
            each.amount == row.amount);
    }

    private AdminReport send(final WorldPayment row, final Asset asset, final boolean isByStaff)
    {
        final FundingDesk plain = isByStaff ? staffsDesk() : ownDesk();
        final FundingDesk desk = WorldVenue.RELEASED_BANK_ID == payerId && !isByStaff ?
            plain : withVersion(plain.ofTrader(row.account.owner.toString()), row, asset);
        final BigDecimal amount = BigDecimal.valueOf(row.amount);
        final Payment taken = row.withdrawal;
        if (row.isDeposit())
        {
            return world.call(
                "report", row, desk.reportDeposit(row.reference, row.account.id, asset.symbol(), amount, row.status));
        }
        if (row.isToRestate)
        {
            final Payment withNewIds = new Payment(taken.paymentId(), 0, 0, 0, taken.kind(), row.status, 0,
                row.account.id, asset, amount, taken.fee(), 0, "", taken.clientId(), taken.address(), taken.tag());

            return world.call("restate", row, desk.restate(withNewIds, row.status, row.reference));
        }

        return world.call("end", row, COMPLETED == row.status ?
            desk.complete(taken.paymentId(), row.reference) : desk.fail(taken.paymentId(), row.reference));
    }

    private FundingDesk withVersion(final FundingDesk desk, final WorldPayment row, final Asset named)
    {
        final int version = row.hasVersion ? row.era.version() : 0;
        final FundingDesk dated = desk.atAssetVersion(version);
        if (0 == version || named.symbol().equals(row.era.symbol()) || !row.isDeposit() && !row.isToRestate)
        {
            return dated;
        }

        return row.isVersionVoid() ? desk : venue.await(dated.resolve(row.era.symbol())).desk();
    }

    // A reversal leaves the dividends that the venue has paid for the deposit by then.
    private void onDepositBooked(final WorldPayment row, final AdminReport report)
    {
        if (REVERSED == row.status)
        {
            world.books.takeBack(row, row.isCreditBooked);
        }
        else if (PaymentStatus.CREDITED == row.status)
        {
            row.isCreditBooked = true;
            venue.ifLost(0, report, () -> row.isCreditBooked = false);
        }
    }

    private void onAccepted(final WorldPayment row, final AdminReport report)
    {
        row.isDue = false;
        row.isToRestate = false;
        if (row.isDeposit())
        {
            world.name("payment", report.resultId(), row);
            // Without shards, the venue can't know of a lost rename, and staff moves the deposit later.
            require(!venue.isSharded() || row.asset.id == venue.assetIdOf(report.resultId()),
                () -> row + " was booked in another asset");
        }
        if (!row.isBooked)
        {
            row.isBooked = true;
            onDepositBooked(row, report);
            world.see(World.Sight.PAYMENT_AFTER_ITS_ACTION, row.era.actionsBefore() < row.asset.actionsBooked);
            venue.ifLost(0, report, () ->
            {
                row.isBooked = false;
                world.see(World.Sight.DECLINE_LOST, DECLINED == row.status);
                world.see(isOfStaff() ? World.Sight.PAYMENT_BY_HAND_LOST : World.Sight.BANKS_PAYMENT_LOST,
                    COMPLETED == row.status);
            });
        }
    }
}
