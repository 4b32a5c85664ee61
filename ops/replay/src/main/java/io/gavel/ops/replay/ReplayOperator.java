package io.gavel.ops.replay;

import io.gavel.client.AdminReport;
import io.gavel.client.ExecutionListener;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelOperator;
import io.gavel.schema.ExecType;
import io.gavel.schema.TimeInForce;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Gives a replay's halts and busts. It hears the sweeps' reports, to know their trades. For any thread. */
final class ReplayOperator implements ExecutionListener
{
    // Longer than any file.
    private static final Duration AUCTION = Duration.ofDays(1);

    private final List<Long> sweepOrderIds = new ArrayList<>();
    private final Map<Long, List<Long>> matchIdsByOrderId = new HashMap<>();
    private final GavelOperator operator;
    private final String symbol;

    ReplayOperator(final GavelOperator operator, final String symbol)
    {
        this.operator = operator.because("replay");
        this.symbol = symbol;
    }

    /** Takes the answer to the next sweep, also a rejection. */
    synchronized void onSweep(final ExecutionReport answer)
    {
        sweepOrderIds.add(answer.orderId());
    }

    @Override
    public synchronized void onExecution(final ExecutionReport report)
    {
        if (ExecType.TRADE == report.execType() && TimeInForce.IOC == report.timeInForce())
        {
            matchIdsByOrderId.computeIfAbsent(report.orderId(), id -> new ArrayList<>(1)).add(report.matchId());
        }
    }

    /** Gives a command. The reports of the sweeps before it must have come. */
    CompletableFuture<AdminReport> submit(final ReplayStep.OfOperator step)
    {
        if (step instanceof ReplayStep.Bust bust)
        {
            return operator.ledger().bustTrade(matchId(bust));
        }
        if (step instanceof ReplayStep.Resume resume)
        {
            return operator.day().resumeTrading(symbol, resume.isAuction() ? AUCTION : Duration.ZERO);
        }
        return operator.day().halt(symbol);
    }

    // Where the sweep made no such trade, the id is one that the venue refuses.
    private synchronized long matchId(final ReplayStep.Bust bust)
    {
        final List<Long> matchIds = matchIdsByOrderId.getOrDefault(sweepOrderIds.get(bust.sweep()), List.of());
        return bust.fill() < matchIds.size() ? matchIds.get(bust.fill()) : Long.MAX_VALUE;
    }
}
