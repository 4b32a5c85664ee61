package io.gavel.ops.trading;

import io.gavel.client.AccountSummary;
import io.gavel.client.DirectoryPage;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.OpenOrder;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Rejections;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.RejectReason;
import io.gavel.venue.EnumNames;
import io.gavel.venue.OrderParties;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** The JSON forms of orders and reports. Order ids are strings, as they go beyond what a JSON number surely carries. */
public final class OrderDocuments
{
    private OrderDocuments()
    {
    }

    /** A report. */
    static ObjectNode of(final ExecutionReport report)
    {
        final ObjectNode document = Output.object()
            .put("execType", EnumNames.of(report.execType()))
            .put("ordStatus", EnumNames.of(report.ordStatus()))
            .put("orderId", Long.toString(report.orderId()))
            .put("clOrdId", report.clOrdId())
            .put("accountId", report.accountId())
            .put("symbol", report.symbol())
            .put("side", EnumNames.of(report.side()))
            .put("ordType", EnumNames.of(report.ordType()))
            .put("timeInForce", EnumNames.of(report.timeInForce()));
        return document
            .put("price", report.priceTicks() == 0 ? null : report.price().toPlainString())
            .put("stopPrice", report.stopPriceTicks() == 0 ? null : report.stopPrice().toPlainString())
            .put("orderQty", report.orderQty().toPlainString())
            .put("cumQty", report.cumQty().toPlainString())
            .put("leavesQty", report.leavesQty().toPlainString())
            .put("rejectReason", EnumNames.of(report.rejectReason()))
            .put("cancelReason", EnumNames.of(report.cancelReason()))
            .put("fee", report.fee().toPlainString())
            .put("liquidity", EnumNames.of(report.liquidity()))
            .put("execId", report.eventSeq());
    }

    /** Adds the given terms to a document's parties. */
    static ObjectNode with(final ObjectNode document, final OrderParties parties)
    {
        parties.fields().forEach((name, value) -> document.withObjectProperty("parties").putPOJO(name, value));
        return document;
    }

    /** Those of the open orders, by orderId. Only JSON shows them. */
    static Map<Long, OrderParties> openParties(final Output output, final GavelClient client, final long accountId)
        throws InterruptedException
    {
        return output.json() ? VenueOptions.await(client.openOrderParties(accountId)) : Map.of();
    }

    /** Tells of the rejection of an order or a replace, with the funds or the required terms that it lacks. */
    static int rejected(final Output output, final ExecutionReport report, final ObjectNode document,
        final GavelClient client, final OrderParties given, final Shortfall needs) throws InterruptedException
    {
        if (report.rejectReason() == RejectReason.INSUFFICIENT_BALANCE)
        {
            return rejected(output, report, document, needs.explain(client));
        }
        final int status = rejected(output, report, document);
        if (report.rejectReason() == RejectReason.PARTIES_REQUIRED)
        {
            output.progress(VenueOptions.await(client.directory().ownTerms()).lackedBy(given));
        }
        return status;
    }

    /** At which price an order trades, for a person: stop price and limit, as far as it has them. */
    static String priceText(final ExecutionReport report)
    {
        return (report.stopPriceTicks() == 0 ? "" : " stop " + report.stopPrice().toPlainString()) +
            (report.priceTicks() == 0 ? " at market" : " @ " + report.price().toPlainString());
    }

    /** An open order. */
    static ObjectNode of(final OpenOrder order)
    {
        return Output.object()
            .put("orderId", Long.toString(order.orderId()))
            .put("clOrdId", order.clOrdId())
            .put("accountId", order.accountId())
            .put("symbol", order.symbol())
            .put("side", EnumNames.of(order.side()))
            .put("timeInForce", EnumNames.of(order.timeInForce()))
            .put("ordType", EnumNames.of(order.ordType()))
            .put("price", order.priceTicks() == 0 ? null : order.price().toPlainString())
            .put("stopPrice", order.stopPriceTicks() == 0 ? null : order.stopPrice().toPlainString())
            .put("displayQty", order.displayQty().toPlainString())
            .put("expireTime", order.expireTime() == null ? null : order.expireTime().toString())
            .put("waiting", order.isWaiting())
            .put("orderQty", order.orderQty().toPlainString())
            .put("cumQty", order.cumQty().toPlainString())
            .put("leavesQty", order.leavesQty().toPlainString())
            .put("entryTimeNs", Long.toString(order.entryTimeNs()));
    }

    /** Prints a rejection: the document on standard output where one is asked for, the reason on standard error. */
    static int rejected(final Output output, final ExecutionReport report, final ObjectNode document)
    {
        return rejected(output, report, document, Rejections.sentence(report.rejectReason()));
    }

    private static int rejected(
        final Output output, final ExecutionReport report, final ObjectNode document, final String reason)
    {
        if (output.json())
        {
            output.printJson(document);
        }
        output.progress(output.spec().qualifiedName() + ": " + report.execType() + ": " + reason);
        return Errors.FAILED;
    }

    /**
     * The account that is meant.
     *
     * @param accountId as given, 0 where none was.
     * @return the one that was given, or the participant's only one.
     * @throws CommandFailure with status 2 where none was given and the participant has not exactly one.
     */
    public static long accountOf(final GavelClient client, final long accountId) throws InterruptedException
    {
        if (accountId != 0)
        {
            return accountId;
        }
        final DirectoryPage<AccountSummary> page = VenueOptions.await(client.directory().accounts(0));
        final List<AccountSummary> accounts = page.rows();
        if (accounts.size() != 1)
        {
            throw new CommandFailure(accounts.isEmpty() ?
                "this participant has no account: an operator opens one by ./gavel account add --for NAME" :
                "this participant has " + (page.hasMore() ? "over " : "") + accounts.size() +
                " accounts: choose one by --account (./gavel account list)",
                Errors.WRONG_ARGUMENT, null);
        }
        return accounts.get(0).accountId();
    }
}
