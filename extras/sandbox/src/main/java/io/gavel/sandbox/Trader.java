package io.gavel.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.CommandFuture;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.client.Withdrawal;
import io.gavel.schema.Side;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A participant with one funded account. Its password is {@link Sandbox#PASSWORD}. */
public final class Trader
{
    /** The most reports that a trader remembers. */
    public static final int REPORTS_MAX = 100_000;

    // It leaves connection 0 to the code under test.
    private static final int CONNECTION_ID = 15;

    private final Deque<ExecutionReport> reports = new ArrayDeque<>();
    private final AtomicLong withdrawalCount = new AtomicLong();
    private final Sandbox sandbox;
    private final String name;
    private final int participantId;
    private final long accountId;
    private GavelClient client;

    Trader(final Sandbox sandbox, final String name, final int participantId, final long accountId)
    {
        this.sandbox = sandbox;
        this.name = name;
        this.participantId = participantId;
        this.accountId = accountId;
    }

    public String name()
    {
        return name;
    }

    public int participantId()
    {
        return participantId;
    }

    public long accountId()
    {
        return accountId;
    }

    /** For a client of one's own, with its own listeners. */
    public GavelClient.Context context()
    {
        return sandbox.context(name);
    }

    /** The client behind the other calls. It connects at first use, and the sandbox closes it. */
    public synchronized GavelClient client()
    {
        if (client == null)
        {
            client = GavelClient.connect(context().connectionId(CONNECTION_ID).executionListener(this::onReport));
        }
        return client;
    }

    /** Sets the order's account, and places it. */
    public CommandFuture<ExecutionReport> place(final NewOrder order)
    {
        return client().placeOrder(order.account(accountId));
    }

    /** Places a limit order. */
    public CommandFuture<ExecutionReport> buy(final String symbol, final long quantity, final String price)
    {
        return place(NewOrder.limit(symbol, Side.BUY, quantity, price));
    }

    /** Places a limit order. */
    public CommandFuture<ExecutionReport> sell(final String symbol, final long quantity, final String price)
    {
        return place(NewOrder.limit(symbol, Side.SELL, quantity, price));
    }

    /** The id of an API key with the right to withdraw, as {@link GavelClient#funding()} needs it. */
    public synchronized String withdrawalKeyId()
    {
        return Keys.obtain(sandbox, name, participantId, true).key().keyId();
    }

    /**
     * Registers an address where it is new, and asks for a withdrawal to it. An asset's waiting time counts on the
     * sandbox's clock from the first call, which is then rejected as {@code DESTINATION_TOO_NEW}.
     *
     * @return the report, whose resultId is the paymentId.
     */
    public AdminReport withdraw(final String asset, final String amount, final String address)
    {
        final Withdrawal withdrawal = new Withdrawal("sandbox-" + withdrawalCount.incrementAndGet(), accountId, asset,
            Market.positive("amount", amount), address, "");
        final String keyId = withdrawalKeyId();
        final AdminReport registered = client().funding().addDestination(asset, address, "", keyId).join();
        return registered.isRejected() ? registered : client().funding().withdraw(withdrawal, keyId).join();
    }

    /** What the account has after everything that was submitted, the held part included. No trailing zeros. */
    public BigDecimal balance(final String asset)
    {
        sandbox.clock().catchUp();
        final GavelClient operator = sandbox.operatorClient();
        final BigDecimal balance = operator.account(accountId).join().balance(asset).balance().stripTrailingZeros();
        return balance.setScale(Math.max(0, balance.scale()));
    }

    /** The reports of {@link #client()} after everything that was submitted, oldest first. */
    public List<ExecutionReport> reports()
    {
        sandbox.clock().catchUp();
        synchronized (reports)
        {
            return List.copyOf(reports);
        }
    }

    private void onReport(final ExecutionReport report)
    {
        synchronized (reports)
        {
            if (reports.size() == REPORTS_MAX)
            {
                reports.remove();
            }
            reports.add(report);
        }
    }
}
