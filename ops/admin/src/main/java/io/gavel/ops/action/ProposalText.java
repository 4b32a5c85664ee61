package io.gavel.ops.action;

import io.gavel.client.GavelClient;
import io.gavel.client.Payment;
import io.gavel.client.Proposal;
import io.gavel.client.QueryRejectedException;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.recorded.MessageSchema;
import io.gavel.schema.DefineFixSessionDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.venue.Asset;
import org.agrona.concurrent.UnsafeBuffer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Tells the second person what he would confirm. It reads the command itself, so that every field is shown and the
 * proposer has no say in the words. Ids become names, and minor units become amounts.
 */
public final class ProposalText
{
    private static final MessageSchema COMMANDS = MessageSchema.load("admin.xml");
    private static final Set<String> WITHOUT_MEANING = Set.of("clientSeq", "why", "requestKey", "iterations", "salt",
        "storedKey", "serverKey", "credential", "replaced", "expectedId", "beginsControl");
    private static final Set<String> FLAGS = Set.of("on", "approved", "demanded", "strict", "mayWithdraw", "writeOff",
        "endHold");
    // Where these are 0, the sender has not given them.
    private static final Set<String> OPTIONAL = Set.of("expireTimeNs", "assetVersion", "payerAccountId", "factorId");
    private static final Set<RejectReason> UNKNOWN = Set.of(RejectReason.UNKNOWN_ACCOUNT, RejectReason.UNKNOWN_PAYMENT);

    private final GavelClient client;
    private final Map<Integer, String> names;
    private final Map<Integer, Asset> assets = new HashMap<>();

    /** For a client of staff, which must stay open. */
    public ProposalText(final GavelClient client) throws InterruptedException
    {
        this.client = client;
        names = Participants.allNames(client);
        VenueOptions.await(client.assets()).forEach(asset -> assets.put(asset.assetId(), asset));
    }

    public String proposer(final Proposal proposal)
    {
        return Participants.shown(names, proposal.proposerId());
    }

    public String why(final Proposal proposal)
    {
        return printable(fields(proposal).path("why").asString(""));
    }

    /** Such as "adjust balance: account 2 of alice, delta 1000.00 USD". */
    public String what(final Proposal proposal) throws InterruptedException
    {
        final int templateId = new MessageHeaderDecoder().wrap(new UnsafeBuffer(proposal.command()), 0).templateId();
        final ObjectNode command = fields(proposal);
        if (templateId == DefineFixSessionDecoder.TEMPLATE_ID)
        {
            command.put("definition", fixSettings(proposal));
        }
        final String fields = described(command, command);

        return printable(words(COMMANDS.name(templateId)) + (fields.isEmpty() ? "" : ": " + fields));
    }

    private static String fixSettings(final Proposal proposal)
    {
        final DefineFixSessionDecoder command = new DefineFixSessionDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(proposal.command()), 0, new MessageHeaderDecoder());
        final byte[] definition = new byte[command.definitionLength()];
        command.getDefinition(definition, 0, definition.length);
        try
        {
            final SessionDefinition session = SessionDefinition.of(definition);
            final boolean isAsNamed =
                session.compId.equals(command.compId()) && session.participantId == command.participantId();
            return isAsNamed ? FixSessionChanges.settings(session) : "OF ANOTHER SESSION OR TRADER: do not confirm it";
        }
        catch (final IllegalArgumentException e)
        {
            return "UNREADABLE, so do not confirm it: " + e.getMessage();
        }
    }

    private static ObjectNode fields(final Proposal proposal)
    {
        final ObjectNode fields = COMMANDS.read(new UnsafeBuffer(proposal.command()), 0, proposal.command().length);
        if (fields == null)
        {
            throw new IllegalStateException(
                "this build can't read proposal " + proposal.proposalId() + ": use one of the venue's version");
        }
        return fields;
    }

    private String described(final JsonNode fields, final JsonNode command) throws InterruptedException
    {
        final StringJoiner text = new StringJoiner(", ");
        for (final Map.Entry<String, JsonNode> field : fields.properties())
        {
            final String key = field.getKey();
            final JsonNode value = field.getValue();
            final boolean isLeftOut =
                value.isString() && value.asString("").isEmpty() || OPTIONAL.contains(key) && value.asLong(0) == 0;
            if (value.isArray())
            {
                for (final JsonNode row : value)
                {
                    text.add("(" + described(row, command) + ")");
                }
            }
            else if (!isLeftOut && !WITHOUT_MEANING.contains(key))
            {
                text.add(value.isNumber() ? number(key, value.asLong(0), command) : words(key) + " " + value);
            }
        }
        return text.toString();
    }

    private String number(final String key, final long value, final JsonNode command) throws InterruptedException
    {
        final String label = words(key.replaceFirst("(Id|Minor|Ns)$", ""));
        if (FLAGS.contains(key))
        {
            return label + (value == 0 ? " no" : " yes");
        }
        return label + " " + switch (key)
        {
            case "participantId", "ofParticipantId", "custodianId" -> participant((int)value);
            case "accountId", "fromAccountId", "toAccountId", "payerAccountId", "paymentId" -> lookedUp(key, value);
            case "assetId", "cashAssetId" -> assets.containsKey((int)value) ? assets.get((int)value).symbol() : value;
            case "makerRate", "takerRate", "auctionRate", "makerRebateRate" -> BigDecimal.valueOf(value, 2) + " bps";
            case "cashAmount" -> BigDecimal.valueOf(value, command.path("cashDecimals").asInt(0)).toPlainString();
            case "expireTimeNs" -> Instant.EPOCH.plusNanos(value);
            case "destinationWaitNs" -> FundingTexts.of(Duration.ofNanos(value));
            default -> key.endsWith("Minor") ? amount(key, value, assets.get(command.path("assetId").asInt(0))) : value;
        };
    }

    private String participant(final int id)
    {
        return id < 0 ? "none" : Participants.shown(names, id);
    }

    private static String amount(final String key, final long minor, final Asset asset)
    {
        if (minor == -1 && key.matches(".*(Limit|Above)Minor"))
        {
            return FundingTexts.NONE;
        }
        return asset == null ? minor + " minor units" : asset.toDecimal(minor).toPlainString() + " " + asset.symbol();
    }

    private String lookedUp(final String key, final long id) throws InterruptedException
    {
        final String unknown = id + " (there is none)";
        if (id <= 0)
        {
            return unknown;
        }
        try
        {
            if ("paymentId".equals(key))
            {
                final Payment payment = VenueOptions.await(client.funding().payment(id));
                return id + " (" + FundingChanges.outcome(payment).text() + ")";
            }
            return id + " of " + participant(VenueOptions.await(client.account(id)).participantId());
        }
        catch (final QueryRejectedException e)
        {
            if (UNKNOWN.contains(e.reason()))
            {
                return unknown;
            }
            throw e;
        }
    }

    private static String words(final String camelCase)
    {
        return camelCase.replaceAll("\\B([A-Z])", " $1").toLowerCase(Locale.ROOT);
    }

    // The venue has not checked a proposal's text, which could otherwise rewrite a terminal's line.
    private static String printable(final String text)
    {
        return text.replaceAll("\\p{C}", "?");
    }
}
