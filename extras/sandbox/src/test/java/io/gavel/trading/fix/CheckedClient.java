package io.gavel.trading.fix;

import io.gavel.trading.ClientGateway;
import io.gavel.trading.TradedVenue;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.SessionID;
import quickfix.ValidationSettings;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** A client on a new session, which holds all that it receives against the standard's dictionary. */
final class CheckedClient implements AutoCloseable
{
    final List<FixClient.Wire> wire = new ArrayList<>();
    final List<Message> received = new ArrayList<>();
    private final FixVersion version;
    private final DataDictionary dictionary;
    private final ValidationSettings validation = new ValidationSettings();
    private final FixClient client;

    CheckedClient(final ClientGateway gateway, final String compId, final FixVersion version, final String logon)
        throws IOException, ConfigError
    {
        this.version = version;
        dictionary = new DataDictionary(version + ".xml");
        validation.setCheckUserDefinedFields(false);
        client = new FixClient(new Socket("127.0.0.1", gateway.fixPort()),
            new SessionID(version.beginString(), compId, "GAVEL"), this::take);
        client.logOn(300, logon.split("\\|"));
        await("35=A");
    }

    static ClientGateway launch(final TradedVenue venue, final Path directory)
    {
        return venue.launch(settings ->
        {
            settings.fix = new FixAcceptor.Settings();
            settings.fix.directory = directory;
        });
    }

    static SessionDefinition session(final String compId, final TradedVenue.Trader trader)
    {
        final SessionDefinition session = new SessionDefinition().withVenueTags();
        session.compId = compId;
        session.participantId = trader.participantId();
        return session;
    }

    static String key(final TradedVenue.Trader trader)
    {
        return "553=" + trader.keyId() + "|554=" + trader.secret();
    }

    private void take(final FixClient.Wire message)
    {
        wire.add(message);
        if (!message.isSent() && !MessageUtils.isAdminMessage(message.type()))
        {
            assertDoesNotThrow(() ->
            {
                final Message parsed =
                    new Message(message.text(), version.transportDictionary(), dictionary, validation, true);
                dictionary.validate(parsed, true, validation);
                received.add(parsed);
            }, message::toString);
        }
    }

    void send(final String fields) throws IOException
    {
        client.send(fields);
    }

    FixClient.Wire ask(final String request, final String answer) throws IOException
    {
        send(request);
        return await(answer);
    }

    /** The next message that has all these fields. */
    FixClient.Wire await(final String fields) throws IOException
    {
        return await(fields, message ->
            Stream.of(fields.split("\\|")).allMatch(field -> message.toString().contains("|" + field + "|")));
    }

    FixClient.Wire await(final Object what, final Predicate<FixClient.Wire> isWanted) throws IOException
    {
        return client.await(Duration.ofSeconds(30), isWanted).orElseThrow(() -> new AssertionError(
            "expected " + what + ", actual " + wire.subList(Math.max(0, wire.size() - 3), wire.size())));
    }

    @Override
    public void close() throws IOException
    {
        client.close();
    }
}
