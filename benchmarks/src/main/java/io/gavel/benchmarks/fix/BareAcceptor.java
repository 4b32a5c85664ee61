package io.gavel.benchmarks.fix;

import io.gavel.trading.fix.FixAcceptor;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.fix.SessionRegistry;
import quickfix.Acceptor;
import quickfix.Application;
import quickfix.ApplicationAdapter;
import quickfix.CompositeLogFactory;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.FileStoreFactory;
import quickfix.FixVersions;
import quickfix.LogFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketAcceptor;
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
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * An acceptor with nothing behind it, which accepts each order at once: QuickFIX/J as it comes, with its own sockets
 * and a file store that is not synced, or the gateway's session layer, which sends in batches.
 */
public final class BareAcceptor extends ApplicationAdapter
{
    static final String STOCK = "stock";
    static final String BARE = "bare";

    private static final Logger ENGINE_LOG = Logger.getLogger("quickfix");
    private static final Logger SESSION_LOG = Logger.getLogger(FixAcceptor.class.getPackageName());

    private final AtomicLong orders = new AtomicLong();

    /**
     * Takes its kind, a directory and the CompIDs of the sessions, prints its port, and serves until its input ends.
     */
    public static void main(final String[] args) throws IOException, ConfigError
    {
        SESSION_LOG.setLevel(Level.WARNING);
        ENGINE_LOG.setLevel(Level.WARNING);
        final List<String> compIds = List.of(args).subList(2, args.length);
        System.out.println(STOCK.equals(args[0]) ?
            launchStock(args[1], compIds) : launch(Path.of(args[1]), compIds, new BareAcceptor()).port());
        System.in.readAllBytes();
        System.exit(0);
    }

    private static int launchStock(final String directory, final List<String> compIds) throws ConfigError
    {
        final SessionSettings settings = new SessionSettings();
        settings.setString(SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.ACCEPTOR_CONNECTION_TYPE);
        settings.setString(Acceptor.SETTING_SOCKET_ACCEPT_ADDRESS, "127.0.0.1");
        settings.setLong(Acceptor.SETTING_SOCKET_ACCEPT_PORT, 0);
        settings.setString(FileStoreFactory.SETTING_FILE_STORE_PATH, directory);
        compIds.forEach(compId -> settings.setBool(
            new SessionID(FixVersions.BEGINSTRING_FIX44, "GAVEL", compId), Session.SETTING_NON_STOP_SESSION, true));
        final SocketAcceptor acceptor = new SocketAcceptor(new BareAcceptor(), new FileStoreFactory(settings), settings,
            new CompositeLogFactory(new LogFactory[0]), new DefaultMessageFactory());
        acceptor.start();
        return ((InetSocketAddress)acceptor.getEndpoints().iterator().next().getLocalAddress()).getPort();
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
