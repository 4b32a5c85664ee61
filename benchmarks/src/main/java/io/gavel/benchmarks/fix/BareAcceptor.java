package io.gavel.benchmarks.fix;

import io.gavel.trading.fix.FixAcceptor;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.fix.SessionRegistry;
import quickfix.Application;
import quickfix.ApplicationAdapter;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.field.AvgPx;
import quickfix.field.ClOrdID;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.LeavesQty;
import quickfix.field.MsgType;
import quickfix.field.OrdStatus;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.Price;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.TransactTime;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The gateway's transport, engine and message store with nothing behind them: each order is accepted at once. */
public final class BareAcceptor extends ApplicationAdapter
{
    private static final Logger SESSION_LOG = Logger.getLogger(FixAcceptor.class.getPackageName());

    private final AtomicLong orders = new AtomicLong();

    /** Takes a directory and the CompIDs of the sessions, prints its port, and serves until its input ends. */
    public static void main(final String[] args) throws IOException
    {
        SESSION_LOG.setLevel(Level.WARNING);
        try (FixAcceptor acceptor = launch(Path.of(args[0]), List.of(args).subList(1, args.length), new BareAcceptor()))
        {
            System.out.println(acceptor.port());
            System.in.readAllBytes();
        }
    }

    static FixAcceptor launch(final Path directory, final List<String> compIds, final Application application)
        throws IOException
    {
        for (final String compId : compIds)
        {
            final SessionDefinition session = new SessionDefinition();
            session.compId = compId;
            session.participantId = 1;
            new SessionRegistry(directory).put(session);
        }
        final FixAcceptor.Settings settings = new FixAcceptor.Settings();
        settings.directory = directory;
        return FixAcceptor.bare(settings, application);
    }

    @Override
    public void fromApp(final Message order, final SessionID id) throws FieldNotFound
    {
        final String number = Long.toString(orders.incrementAndGet());
        final Message report = new Message();
        report.getHeader().setString(MsgType.FIELD, MsgType.EXECUTION_REPORT);
        for (final int tag : new int[] {ClOrdID.FIELD, Symbol.FIELD, Side.FIELD, OrderQty.FIELD, Price.FIELD})
        {
            report.setString(tag, order.getString(tag));
        }
        report.setString(OrderID.FIELD, number);
        report.setString(ExecID.FIELD, number);
        report.setChar(ExecType.FIELD, ExecType.NEW);
        report.setChar(OrdStatus.FIELD, OrdStatus.NEW);
        report.setString(LeavesQty.FIELD, order.getString(OrderQty.FIELD));
        report.setInt(CumQty.FIELD, 0);
        report.setInt(AvgPx.FIELD, 0);
        report.setField(new TransactTime());
        Session.lookupSession(id).send(report);
    }
}
