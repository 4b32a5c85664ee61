package io.gavel.trading.fix;

import io.gavel.trading.TwoTradersOnASandbox;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import quickfix.ConfigError;

import java.io.IOException;
import java.nio.file.Path;

/** The trader of each test has a FIX session. */
abstract class BrokerAtVenue extends TwoTradersOnASandbox
{
    @TempDir
    static Path directory;
    private static FixAcceptor acceptor;

    Broker broker;

    @BeforeAll
    static void launchAcceptor() throws IOException
    {
        final FixAcceptor.Settings settings = new FixAcceptor.Settings();
        settings.directory = directory;
        acceptor = FixAcceptor.launch(settings, venue.gateway().service(), null);
    }

    @AfterAll
    static void closeAcceptor()
    {
        CloseHelper.close(acceptor);
    }

    @AfterEach
    void closeBroker()
    {
        CloseHelper.close(broker);
    }

    static int port()
    {
        return acceptor.port();
    }

    /** Returns its CompID. */
    String addSession() throws IOException
    {
        final SessionDefinition session = new SessionDefinition().withVenueTags();
        session.compId = "BROKER" + trader.participantId();
        session.participantId = trader.participantId();
        new SessionRegistry(directory).put(session);
        return session.compId;
    }

    Broker logOn(final FixVersion version) throws IOException, ConfigError
    {
        broker = new Broker(version, addSession());

        return logOnAgain();
    }

    Broker logOnAgain() throws ConfigError
    {
        return broker.logOn(acceptor.port(), "553=" + trader.keyId() + "|554=" + trader.secret());
    }
}
