package io.gavel.ops.console;

import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.Participant;
import io.gavel.client.Payment;
import io.gavel.client.PaymentArchive;
import io.gavel.client.PaymentListing;
import io.gavel.client.PaymentLists;
import io.gavel.client.PaymentPage;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.FundingChanges;
import io.gavel.ops.action.FundingTexts;
import io.gavel.ops.action.PaymentList;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.console.Action.Plan;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.reporter.Reports;
import io.gavel.reporter.serve.LedgerPayments;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.Role;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import static io.gavel.schema.PaymentStatus.AWAITING_APPROVAL;

/** Deposits, withdrawals and funding terms. */
final class PaymentsView implements View
{
    private static final int ROWS = 100;

    private final PaymentArchive archive;

    /** The reports are null where there are none. */
    PaymentsView(final Reports reports)
    {
        archive = reports == null ? null : new LedgerPayments(reports);
    }

    @Override
    public String title()
    {
        return "Payments";
    }

    @Override
    public List<Action> actions()
    {
        final Action endWait = new Action(
            "end-staffs-wait", "End staff's part of the wait", Role.OPERATOR, List.of(), PaymentsView::endStaffsWait);
        return Stream.concat(PaymentActions.all().stream(), Stream.of(FundingTermsAction.ACTION, endWait)).toList();
    }

    @Override
    public Page page(final Call call) throws InterruptedException
    {
        final Page page = new Page(title(), 10);
        page.buttons(Cell.button("Book a deposit", "deposit"));
        final FundingDesk desk = call.client().funding();
        final Map<Integer, String> names = Participants.names(call.client());
        final List<FundedAsset> assets = Call.await(desk.assets());
        waiting(page, call, assets.stream().filter(FundedAsset::isUnreconciled).toList());
        final PaymentPage awaiting = PaymentList.read(cursor -> desk.open(PaymentKind.WITHDRAWAL, null, cursor), 0,
            payment -> payment.status() == AWAITING_APPROVAL, ROWS);
        rows(page.panel("Awaiting approval").note(awaiting.hasMore() ? "These are the oldest. More may wait." : null),
            awaiting, names);
        payments(page, call, names);
        terms(page, assets, names);
        return page;
    }

    private static void waiting(final Page page, final Call call, final List<FundedAsset> assets)
    {
        if (assets.isEmpty())
        {
            return;
        }
        page.banner(Tone.WARN, "Withdrawals wait since a restore.", List.of(
            "Decline those that must not be paid, and book what staff has paid by hand. Approvals wait."));
        final Page.Panel panel = page.panel("After the restore").columns("Asset", "Withdrawals", "");
        for (final FundedAsset each : assets)
        {
            final String symbol = each.asset().symbol();
            panel.row(symbol, FundingTexts.withdrawals(each), !each.awaitsStaff() ? null :
                Cell.button("End staff's part", "end-staffs-wait", "asset", symbol, "epoch", each.unreconciledEpoch()));
        }
    }

    // The epoch is that of the page, so a page from before a second restore ends nothing.
    private static Plan endStaffsWait(final Call call) throws InterruptedException
    {
        final String asset = call.text("asset");
        final Change change = FundingChanges.endStaffsWait(asset, (int)call.number("epoch", 1, Integer.MAX_VALUE));
        final PaymentPage open = PaymentList.read(
            cursor -> call.client().funding().open(PaymentKind.WITHDRAWAL, asset, cursor), 0, payment -> true, ROWS);
        return call.plan(change, "pay " + asset, outcome -> outcome,
            "Open withdrawals: " + open.payments().size() + (open.hasMore() ? " or more." : "."));
    }

    private void payments(final Page page, final Call call, final Map<Integer, String> names)
        throws InterruptedException
    {
        final FundingDesk desk = call.client().funding();
        final Participant trader = call.has("participant") ? RiskActions.participant(call) : null;
        final long cursor = call.has("cursor") ? call.number("cursor", 0, Long.MAX_VALUE) : 0;
        final PaymentLists lists = desk.lists(archive);
        final PaymentListing listing = trader == null ?
            PaymentList.list(at -> lists.open(null, null, at), cursor, it -> it.status() != AWAITING_APPROVAL, ROWS) :
            PaymentList.list(at -> lists.history(trader.participantId(), null, null, at), cursor, it -> true, ROWS);
        final PaymentPage found = listing.page();
        final Page.Panel panel = page.panel(trader == null ? "Under way" : "Payments of " + trader.name())
            .search(Field.text("participant", "Trader", "a name, for all his payments")).note(listing.gap());
        rows(panel, found, names);
        if (found.hasMore())
        {
            panel.buttons(Cell.link("More", "payments", "participant", trader == null ? null : trader.name(),
                "cursor", found.nextCursor()));
        }
        if (trader != null)
        {
            final Page.Panel places = page.panel("Destinations of " + trader.name())
                .columns("Asset", "Address", "Registered (UTC)", "Usable from (UTC)");
            Call.await(desk.destinations(trader.participantId())).forEach(each -> places.row(each.asset().symbol(),
                FundingTexts.destination(each.address(), each.tag()), Instant.EPOCH.plusNanos(each.registeredNs()),
                Instant.EPOCH.plusNanos(each.usableNs())));
        }
    }

    private static void rows(final Page.Panel panel, final PaymentPage found, final Map<Integer, String> names)
    {
        panel.columns("Payment", "Since (UTC)", "Trader", "Kind", "#Amount", "Asset", "To", "Reference", "Status", "");
        for (final Payment each : found.payments())
        {
            final String trader = Participants.shown(names, each.participantId());
            panel.row(each.paymentId(), Instant.EPOCH.plusNanos(each.createdNs()),
                Cell.link(trader, "payments", "participant", trader), each.kind(), each.amount(), each.asset().symbol(),
                each.kind() == PaymentKind.DEPOSIT ? null : FundingTexts.destination(each.address(), each.tag()),
                each.reference().isEmpty() ? null : each.reference(), each.status(), PaymentActions.buttons(each));
        }
    }

    private static void terms(final Page page, final List<FundedAsset> assets, final Map<Integer, String> names)
    {
        final Page.Panel panel = page.panel("Funding terms")
            .empty("No asset has any. Add a custodian, and name it in an asset's terms.")
            .buttons(Cell.button("Add a custodian", "add-custodian"), Cell.button("Set funding terms", "funding-terms"))
            .columns("Asset", "Custodian", "#Minimum", "#Fee", "#Daily limit", "#Approval above",
                "#New destinations wait", "#Custodian's daily limit", "Withdrawals", "");
        for (final FundedAsset funded : assets)
        {
            final FundingTerms terms = funded.terms();
            panel.row(terms.asset(), names.get(terms.custodianId()), terms.minimum(), terms.fee(),
                Objects.requireNonNullElse(terms.dayLimit(), "None"),
                Objects.requireNonNullElse(terms.approvalAbove(), "Never"), FundingTexts.of(terms.destinationWait()),
                Objects.requireNonNullElse(terms.custodianDayLimit(), "None"), FundingTexts.withdrawals(funded),
                FundingTermsAction.button(terms, names));
        }
    }
}
