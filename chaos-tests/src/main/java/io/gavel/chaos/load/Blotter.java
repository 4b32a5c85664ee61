package io.gavel.chaos.load;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What one client knows from its reports alone, and whether their ids are sound. For any thread. */
final class Blotter
{
    private final NavigableMap<Long, Report> standing = new TreeMap<>();
    // Of void reports too.
    private final Map<String, String> meanings = new HashMap<>();
    private final List<String> faults = new ArrayList<>();
    private final boolean mayBeRenumbered;
    private int restores;
    private int voided;

    /** The match id and the bought lots are 0 unless it traded. Sold lots are below 0. */
    record Report(long execId, long orderId, String clOrdId, long matchId, long boughtLots, long leavesLots)
    {
    }

    /** A trader's state. The map has the open lots of each open order. */
    record Holdings(Map<Long, Long> openOrders, long shares)
    {
    }

    /**
     * @param mayBeRenumbered whether a trade that stands may come again with a new ExecID, as another shard is
     * restored.
     */
    Blotter(final boolean mayBeRenumbered)
    {
        this.mayBeRenumbered = mayBeRenumbered;
    }

    synchronized void add(final Report report)
    {
        if (standing.put(report.execId, report) != null)
        {
            faults.add("it got twice: " + report);
        }
        means("ExecID " + report.execId, report.toString());
        means("order id " + report.orderId, report.clOrdId);
        if (report.matchId != 0)
        {
            means("trade id " + report.matchId, !mayBeRenumbered ? report.toString() :
                report.boughtLots + " lots of order " + report.orderId + ", leaving " + report.leavesLots);
        }
    }

    private void means(final String id, final String meaning)
    {
        if (!meanings.computeIfAbsent(id, any -> meaning).equals(meaning))
        {
            faults.add(id + " meant " + meanings.get(id) + ", and then " + meaning);
        }
    }

    /** The client is told of a restore. */
    synchronized void onRestore(final Predicate<Long> isVoidExecId)
    {
        final int before = standing.size();
        standing.keySet().removeIf(isVoidExecId);
        voided += before - standing.size();
        restores++;
    }

    synchronized boolean knows(final String clOrdId)
    {
        return standing.values().stream().anyMatch(report -> report.clOrdId.equals(clOrdId));
    }

    synchronized Holdings holdings(final long firstShares)
    {
        final Map<Long, Long> open = new TreeMap<>();
        standing.values().forEach(report -> open.put(report.orderId, report.leavesLots));
        open.values().removeIf(lots -> lots == 0);
        return new Holdings(open, firstShares + standing.values().stream().mapToLong(Report::boughtLots).sum());
    }

    synchronized int restores()
    {
        return restores;
    }

    synchronized int voided()
    {
        return voided;
    }

    synchronized List<String> faults()
    {
        return List.copyOf(faults);
    }
}
