package io.gavel.trading.fix;

import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.ValidationSettings;
import quickfix.field.MsgType;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.OrderCapacity;
import quickfix.field.OrderRestrictions;
import quickfix.field.Password;
import quickfix.field.SecurityID;
import quickfix.field.Symbol;
import quickfix.field.Username;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * The versions that are served. Their dictionaries are the standard's with {@link UserTags} and the fields that FIX
 * added for MiFID II, read at first use.
 */
public enum FixVersion
{
    FIX42("FIX.4.2"), FIX44("FIX.4.4"), FIX50SP2("FIXT.1.1");

    // The tags about parties, to which FIX goes on adding values. A value that the venue does not know is passed over.
    private static final String OPEN_CODE_SETS = "47|447|452|528|529|803|2376";
    private static final Set<String> ABOUT_ONE_ORDER = Set.of(MsgType.NEW_ORDER_SINGLE, MsgType.ORDER_CANCEL_REQUEST,
        MsgType.ORDER_CANCEL_REPLACE_REQUEST, MsgType.ORDER_STATUS_REQUEST);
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

    /** Before 5.0 the standard requires a Symbol in these requests. Here a SecurityID may stand for it. */
    boolean lacksInstrument(final String msgType, final IntPredicate hasTag)
    {
        final boolean isNamed = hasTag.test(Symbol.FIELD) || hasTag.test(SecurityID.FIELD);
        return !isNamed && this != FIX50SP2 && ABOUT_ONE_ORDER.contains(msgType);
    }

    Message parse(final String text) throws InvalidMessage
    {
        final Message message = new Message();
        message.fromString(text, transportDictionary(),
            MessageUtils.isLogon(text) ? transportDictionary() : dictionary(), new ValidationSettings(), true);
        return message;
    }

    private String withMifidFields(final String standard)
    {
        final String withParties = this != FIX42 ? standard : add(standard, """
            <field name="NoPartyIDs" number="453" type="NUMINGROUP"/><field name="PartyID" number="448" type="STRING"/>
            <field name="PartyIDSource" number="447" type="CHAR"/><field name="PartyRole" number="452" type="INT"/>
            <field name="NoPartySubIDs" number="802" type="NUMINGROUP"/>
            <field name="PartySubID" number="523" type="STRING"/><field name="PartySubIDType" number="803" type="INT"/>
            """, "D|G|F|H|8", """
            <group name="NoPartyIDs" required="N"><field name="PartyID" required="N"/>
            <field name="PartyIDSource" required="N"/><field name="PartyRole" required="N"/>
            <group name="NoPartySubIDs" required="N"><field name="PartySubID" required="N"/>
            <field name="PartySubIDType" required="N"/></group></group>""");
        return add(withParties, """
            <field name="PartyRoleQualifier" number="2376" type="INT">
            <value enum="22"/><value enum="23"/><value enum="24"/></field>
            <field name="NoOrderAttributes" number="2593" type="NUMINGROUP"/>
            <field name="OrderAttributeType" number="2594" type="INT"/>
            <field name="OrderAttributeValue" number="2595" type="STRING"/>""", "D|G|8", """
            <group name="NoOrderAttributes" required="N"><field name="OrderAttributeType" required="N"/>
            <field name="OrderAttributeValue" required="N"/></group>""")
            .replaceAll("name=.PartyRole. required=.N./>", "$0<field name='PartyRoleQualifier' required='N'/>")
            .replaceAll("name=.PartyIDSource. type=.CHAR.>", "$0<value enum='P' description='SHORT_CODE'/>")
            .replaceAll("name=.PartyRole. type=.INT.>", "$0<value enum='122' description='DECISION_MAKER'/>")
            .replaceAll("number=\"(" + OPEN_CODE_SETS + ")\" ", "$0allowOtherValues='true' ");
    }

    /** Defines fields, and puts members into the messages whose types match a pattern. */
    private static String add(final String xml, final String fields, final String msgTypes, final String members)
    {
        return xml.replace("<fields>", "<fields>" + fields)
            .replaceAll("msgtype=\"(" + msgTypes + ")\"[^>]*>", "$0" + members);
    }

    private DataDictionary read(final String name)
    {
        final List<UserTags.Tag> tags = new ArrayList<>(UserTags.ALL);
        tags.add(new UserTags.Tag(PartyFields.ORIGINATION, "OrderOrigination", "INT", "D|G|F"));
        tags.add(new UserTags.Tag(PartyFields.ATTRIBUTE_TYPES, "OrderAttributeTypes", "STRING", "D|G|F"));
        if (this == FIX42)
        {
            tags.add(new UserTags.Tag(OrderRestrictions.FIELD, "OrderRestrictions", "STRING", "D|G"));
            tags.add(new UserTags.Tag(Username.FIELD, "Username", "STRING", "A"));
            tags.add(new UserTags.Tag(Password.FIELD, "Password", "STRING", "A"));
            tags.add(new UserTags.Tag(NextExpectedMsgSeqNum.FIELD, "NextExpectedMsgSeqNum", "INT", "A"));
            tags.add(new UserTags.Tag(OrderCapacity.FIELD, "OrderCapacity", "CHAR", "D|G"));
        }
        try (InputStream in = DataDictionary.class.getResourceAsStream("/" + name + ".xml"))
        {
            String xml = withMifidFields(new String(in.readAllBytes(), ISO_8859_1))
                // See lacksInstrument.
                .replace("name=\"Symbol\" required=\"Y\"", "name='Symbol' required='N'");
            for (final UserTags.Tag tag : tags)
            {
                final String field = "<field name='" + tag.name() + "' ";
                xml = add(xml, field + "number='" + tag.number() + "' type='" + tag.type() + "'/>", tag.msgTypes(),
                    field + "required='N'/>");
            }
            return new DataDictionary(new ByteArrayInputStream(xml.getBytes(ISO_8859_1)));
        }
        catch (final IOException | ConfigError e)
        {
            throw new IllegalStateException("cannot read the dictionary " + name, e);
        }
    }
}
