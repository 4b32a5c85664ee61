package io.gavel.trading.fix;

import quickfix.ConfigError;
import quickfix.DefaultDataDictionaryProvider;
import quickfix.DefaultSessionFactory;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageSessionUtils;
import quickfix.MessageUtils;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.field.ApplVerID;
import quickfix.field.DefaultApplVerID;
import quickfix.field.NextExpectedMsgSeqNum;

import java.util.Map;

/** Sets QuickFIX/J up with the gateway's dictionaries, and has it parse by them. */
final class Engines
{
    // Stands for each ApplVerID that is not served, until the message is refused.
    private static final String OTHER_VERSION = ApplVerID.FIX27;
    private static final PlainMessages MESSAGES = new PlainMessages();

    private Engines()
    {
    }

    /** A session for one connection. The {@code overrides} replace the gateway's settings. */
    static Session open(final Link link, final SessionID id, final Message logon, final Map<String, String> overrides)
        throws ConfigError
    {
        final FixVersion version = link.version();
        final SessionSettings settings = new SessionSettings();
        settings.setString(id, "ConnectionType", "acceptor");
        settings.setBool(id, Session.SETTING_NON_STOP_SESSION, true);
        settings.setString(id, Session.SETTING_DEFAULT_APPL_VER_ID, ApplVerID.FIX50SP2);
        // The factory takes dictionaries only as files. It gets the smallest, and ours replace it below.
        settings.setString(id, Session.SETTING_DATA_DICTIONARY, "FIXT11.xml");
        // A broker's dictionary of FIX 4.2 lacks the tag, so there a ResendRequest asks for what the gateway lacks.
        settings.setBool(id, Session.SETTING_ENABLE_NEXT_EXPECTED_MSG_SEQ_NUM,
            logon.isSetField(NextExpectedMsgSeqNum.FIELD) && version != FixVersion.FIX42);
        overrides.forEach((name, value) -> settings.setString(id, name, value));
        final Session session =
            new DefaultSessionFactory(link, _ -> link.store(), _ -> link.log(), MESSAGES).create(id, settings);
        if (session.getDataDictionaryProvider() instanceof DefaultDataDictionaryProvider dictionaries)
        {
            dictionaries.addTransportDictionary(version.beginString(), version.transportDictionary());
            dictionaries.addApplicationDictionary(new ApplVerID(OTHER_VERSION), version.dictionary());
            dictionaries.addApplicationDictionary(id.isFIXT() ? new ApplVerID(ApplVerID.FIX50SP2) :
                MessageUtils.toApplVerID(version.beginString()), version.dictionary());
        }
        session.setResponder(link.transport());
        return session;
    }

    /** The engine would look for the dictionary of any version that a message names, and fail where it has none. */
    static Message parse(final Session session, final FixVersion version, final String text) throws InvalidMessage
    {
        if (!namesOtherVersion(text, ApplVerID.FIELD) && !namesOtherVersion(text, DefaultApplVerID.FIELD))
        {
            return MessageSessionUtils.parse(session, text);
        }
        final Message message = version.parse(text);
        message.getHeader().getOptionalString(ApplVerID.FIELD).filter(id -> !ApplVerID.FIX50SP2.equals(id))
            .ifPresent(id -> message.getHeader().setString(ApplVerID.FIELD, OTHER_VERSION));
        return message;
    }

    private static boolean namesOtherVersion(final String text, final int tag)
    {
        final String id = MessageUtils.getStringField(text, tag);
        return id != null && !ApplVerID.FIX50SP2.equals(id);
    }
}
