package io.gavel.trading.fix;

import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.Password;
import quickfix.field.Username;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** The versions that are served. Their dictionaries are the standard's with {@link UserTags}, read at first use. */
public enum FixVersion
{
    FIX42("FIX.4.2"), FIX44("FIX.4.4"), FIX50SP2("FIXT.1.1");

    private static final Map<String, DataDictionary> DICTIONARIES = new ConcurrentHashMap<>();

    private final String beginString;

    FixVersion(final String beginString)
    {
        this.beginString = beginString;
    }

    /** Null for one that is not served. */
    public static FixVersion of(final String beginString)
    {
        return Stream.of(values()).filter(each -> each.beginString.equals(beginString)).findFirst().orElse(null);
    }

    public String beginString()
    {
        return beginString;
    }

    /** Of application messages. */
    public DataDictionary dictionary()
    {
        return DICTIONARIES.computeIfAbsent(name(), this::read);
    }

    /** Of headers and session messages. */
    public DataDictionary transportDictionary()
    {
        return this == FIX50SP2 ? DICTIONARIES.computeIfAbsent("FIXT11", this::read) : dictionary();
    }

    Message parse(final String text) throws InvalidMessage
    {
        final Message message = new Message();
        message.fromString(text, transportDictionary(),
            MessageUtils.isLogon(text) ? transportDictionary() : dictionary(), true);
        return message;
    }

    private DataDictionary read(final String name)
    {
        final List<UserTags.Tag> tags = new ArrayList<>(UserTags.ALL);
        if (this == FIX42)
        {
            tags.add(new UserTags.Tag(Username.FIELD, "Username", "STRING", "A"));
            tags.add(new UserTags.Tag(Password.FIELD, "Password", "STRING", "A"));
            tags.add(new UserTags.Tag(NextExpectedMsgSeqNum.FIELD, "NextExpectedMsgSeqNum", "INT", "A"));
        }
        try (InputStream in = DataDictionary.class.getResourceAsStream("/" + name + ".xml"))
        {
            String xml = new String(in.readAllBytes(), ISO_8859_1);
            for (final UserTags.Tag tag : tags)
            {
                final String field = "<field name='" + tag.name() + "' ";
                xml = xml.replace("<fields>",
                    "<fields>" + field + "number='" + tag.number() + "' type='" + tag.type() + "'/>")
                    .replaceAll("msgtype=\"(" + tag.msgTypes() + ")\"[^>]*>", "$0" + field + "required='N'/>");
            }
            return new DataDictionary(new ByteArrayInputStream(xml.getBytes(ISO_8859_1)));
        }
        catch (final IOException | ConfigError e)
        {
            throw new IllegalStateException("cannot read the dictionary " + name, e);
        }
    }
}
