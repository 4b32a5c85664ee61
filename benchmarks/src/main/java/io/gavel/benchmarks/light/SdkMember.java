package io.gavel.benchmarks.light;

import io.gavel.benchmarks.load.Wires;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.IdleMode;
import io.gavel.client.NewOrder;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

/** Its order is answered when the SDK completes the order's future. */
final class SdkMember extends LightMember
{
    private final GavelClient client;
    private final long accountId;

    /** Logs on. */
    SdkMember(final GavelClient.Context context, final long accountId)
    {
        this.accountId = accountId;
        client = GavelClient.connect(context.idleMode(IdleMode.BACKOFF).connectTimeout(Wires.PATIENCE));
    }

    @Override
    void send(final String clOrdId)
    {
        final NewOrder order = NewOrder.limit(LightMembers.SYMBOL, Side.BUY, 1, PRICE).account(accountId)
            .clOrdId(clOrdId).timeInForce(TimeInForce.IOC);
        client.placeOrder(order).whenComplete((report, error) -> onAnswer(clOrdId, report, error));
    }

    private void onAnswer(final String clOrdId, final ExecutionReport report, final Throwable error)
    {
        if (null != error)
        {
            onFailure(error);
        }
        else if (ExecType.NEW == report.execType() && clOrdId.equals(report.clOrdId()))
        {
            onAccepted(clOrdId);
        }
        else
        {
            onFailure(new CommandFailure("expected the acceptance of " + clOrdId + ", actual " + report));
        }
    }

    @Override
    public void close()
    {
        client.close();
    }
}
