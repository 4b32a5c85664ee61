package io.gavel.ops.trading;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.client.QueryRejectedException;
import io.gavel.ops.action.FeeTexts;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.OpenOutcomes;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.venue.EnumNames;
import io.gavel.venue.OrderParties;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Places one order, and tells what became of it at once. */
@Command(name = "new", description =
    "Place an order. It is a limit order if you give a price, a stop order with --stop, and otherwise a market order.")
public final class OrderNewCommand extends VenueCommand
{
    @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument to trade.")
    private String symbol;

    @Parameters(index = "1", paramLabel = "SIDE", description = "buy or sell.")
    private String side;

    @Parameters(index = "2", arity = "0..1", paramLabel = "QUANTITY",
        description = "How much to trade, such as 100 shares. It must be a multiple of the instrument's lot. Leave " +
        "it out with --amount.")
    private BigDecimal quantity;

    @Parameters(index = "3", arity = "0..1", paramLabel = "PRICE",
        description = "The limit price. Leave it out for a market or stop order.")
    private BigDecimal price;

    @Option(names = "--account", paramLabel = "ACCOUNT",
        description = "The account to trade in: its id, or its trader's name (default: the trader's only account).")
    private AccountArgument account = AccountArgument.NONE;

    @Mixin
    private OrderTerms terms;

    @Mixin
    private PartyOptions whose;

    @Option(names = "--cl-ord-id", paramLabel = "ID",
        description = "The client's own id, 1 to 36 characters (default: a new one).")
    private String clOrdId;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final NewOrder order = order().parties(whose.parties(output));
        final ConcurrentLinkedQueue<ExecutionReport> reports = new ConcurrentLinkedQueue<>();
        try (GavelClient client = venue.connectTrader(output, reports::add))
        {
            final long accountId = OrderDocuments.accountOf(client, account.id(client));
            order.account(accountId);
            return new OpenOutcomes(output, venue).once(sentence(accountId), "--cl-ord-id", clOrdId != null,
                () -> place(client, order, accountId, reports));
        }
    }

    private String sentence(final long accountId)
    {
        final String size = quantity == null ? "" : quantity.stripTrailingZeros().toPlainString() + " ";
        final String limit = price == null ? "" : " at " + price.stripTrailingZeros().toPlainString();
        return "Order in account " + accountId + ": " + OrderTerms.side(side, output) + " " + size + symbol + limit +
            ".";
    }

    private int place(
        final GavelClient client, final NewOrder order, final long accountId, final Queue<ExecutionReport> reports)
        throws InterruptedException
    {
        final OrderParties parties = whose.parties(output);
        final ExecutionReport report = VenueOptions.await(client.placeOrder(order));
        final ObjectNode document = OrderDocuments.with(OrderDocuments.of(report), parties);
        if (report.isRejected())
        {
            return OrderDocuments.rejected(output, report, document, client, parties, Shortfall.ofOrder(
                accountId, client.instrument(symbol), OrderTerms.side(side, output), quantity, price));
        }
        // The answer to a query comes after the reports of what was decided before it.
        final OpenOrder open = openOrder(client, report.orderId());
        final List<ExecutionReport> ours = reports.stream()
            .filter(each -> each.orderId() == report.orderId() && each.reportSeq() > report.reportSeq()).toList();
        final ExecutionReport last = ours.isEmpty() ? report : ours.get(ours.size() - 1);
        print(document, last, open, ours);
        return 0;
    }

    private NewOrder order()
    {
        final NewOrder order = terms.order(symbol, OrderTerms.side(side, output), quantity, price, output);
        return clOrdId == null ? order : order.clOrdId(clOrdId);
    }

    private static OpenOrder openOrder(final GavelClient client, final long orderId) throws InterruptedException
    {
        try
        {
            return VenueOptions.await(client.order(orderId));
        }
        catch (final QueryRejectedException e)
        {
            return null;
        }
    }

    private void print(
        final ObjectNode document,
        final ExecutionReport last,
        final OpenOrder open,
        final List<ExecutionReport> reports)
    {
        final List<String> lines = new ArrayList<>();
        final ArrayNode trades = Output.JSON.createArrayNode();
        lines.add("order " + last.orderId() + " " + last.ordStatus() + ": " + last.side() + " " +
            last.orderQty().toPlainString() + " " + last.symbol() + OrderDocuments.priceText(last) + ", filled " +
            last.cumQty().toPlainString() + ", open " + (open == null ? "0" : open.leavesQty().toPlainString()));
        for (final ExecutionReport report : reports)
        {
            if (ExecType.TRADE == report.execType())
            {
                trades.addObject().put("matchId", report.matchId())
                    .put("price", report.lastPx().toPlainString()).put("quantity", report.lastQty().toPlainString())
                    .put("fee", report.fee().toPlainString());
                lines.add("  traded " + report.lastQty().toPlainString() + " @ " + report.lastPx().toPlainString() +
                    (report.feeMinor() == 0 ? "" : ", " + FeeTexts.paid(report.fee())));
            }
            else
            {
                lines.add("  " + report.execType() + (report.cancelReason() == CancelReason.NONE ? "" :
                    " " + report.lastQty().toPlainString() + " " + report.cancelReason()));
            }
        }
        document.put("ordStatus", EnumNames.of(last.ordStatus()))
            .put("cumQty", last.cumQty().toPlainString())
            .put("leavesQty", open == null ? "0" : open.leavesQty().toPlainString())
            .put("cancelReason", EnumNames.of(last.cancelReason()));
        document.set("trades", trades);
        output.print(document, String.join("\n", lines));
    }
}
