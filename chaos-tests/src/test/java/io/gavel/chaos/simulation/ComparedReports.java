package io.gavel.chaos.simulation;

import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.OrderParties;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a venue's execution reports from the events of all its shards. */
final class ComparedReports
{
    record Order(long orderId, int accountId, String clOrdId, int instrumentId)
    {
    }

    record Trade(long matchId, int instrumentId)
    {
    }

    /** The client order id of a bracket's exit is this and the id of its entry. */
    static final String EXIT = "exitOf:";

    /** Two venues that agree have the same order at the same index, under other ids. */
    final List<Order> orders = new ArrayList<>();
    /** The same holds for trades. */
    final List<Trade> trades = new ArrayList<>();

    private final List<SimulatedShard> shards;
    private final Map<String, String> namesOfExits = new HashMap<>();
    private final int[] eventsRead = new int[ShardSimulation.SHARDS];

    ComparedReports(final List<SimulatedShard> shards)
    {
        this.shards = shards;
    }

    /** The reports since the last call, but for rejections. Those of one order stay in their sequence. */
    List<String> news()
    {
        final List<ExecutionReportDecoder> reports = new ArrayList<>();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        for (int id = 0; id < shards.size(); id++)
        {
            while (eventsRead[id] < shards.get(id).events.size())
            {
                final UnsafeBuffer event = new UnsafeBuffer(shards.get(id).events.get(eventsRead[id]++));
                if (ExecutionReportDecoder.TEMPLATE_ID == header.wrap(event, 0).templateId())
                {
                    reports.add(new ExecutionReportDecoder().wrapAndApplyHeader(event, 0, header));
                }
            }
        }
        reports.removeIf((each) -> RejectReason.NONE != each.rejectReason());
        reports.forEach((each) -> namesOfExits.putIfAbsent(EXIT + each.orderId(), each.clOrdId() + "-exit"));
        reports.sort(Comparator.comparing(this::name));
        reports.forEach(this::remember);

        return reports.stream().map(this::text).toList();
    }

    private void remember(final ExecutionReportDecoder report)
    {
        if (ExecType.NEW == report.execType() || ExecType.REPLACED == report.execType())
        {
            orders.add(new Order(
                report.orderId(), (int)report.accountId(), report.sbeRewind().clOrdId(), report.instrumentId()));
        }
        else if (ExecType.TRADE == report.execType() && Side.BUY == report.side())
        {
            trades.add(new Trade(report.matchId(), report.instrumentId()));
        }
    }

    private String name(final ExecutionReportDecoder report)
    {
        final String clOrdId = report.sbeRewind().clOrdId();

        return shards.get(0).venue().instruments().get(report.instrumentId()).baseAssetId() + "/" +
            report.accountId() + "/" + namesOfExits.getOrDefault(clOrdId, clOrdId);
    }

    private String text(final ExecutionReportDecoder report)
    {
        return name(report) + " " + report.execType() + " " + report.ordStatus() + " " + report.side() + " " +
            report.ordType() + " " + report.orderQtyLots() + "@" + report.priceTicks() + " stop=" +
            report.stopPriceTicks() + " last=" + report.lastQtyLots() + "@" + report.lastPxTicks() + " leaves=" +
            report.leavesQtyLots() + " fee=" + report.feeMinor() + " " + report.cancelReason() + " " +
            OrderParties.of(report);
    }
}
