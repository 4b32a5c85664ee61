package io.gavel.ops.funding;

import io.gavel.client.FundedAsset;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.action.FundingTermsChanges;
import io.gavel.ops.action.FundingTexts;
import io.gavel.ops.action.ProposalChanges;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.Spelling;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.venue.Asset;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import static io.gavel.ops.action.FundingTermsChanges.document;
import static io.gavel.ops.action.FundingTermsChanges.limit;
import static io.gavel.ops.action.FundingTermsChanges.plain;
import static io.gavel.ops.action.FundingTermsChanges.waitingTime;
import static io.gavel.ops.action.FundingTexts.NONE;

/** Who pays each asset in and out, and what holds for its withdrawals. */
final class TermsCommands
{
    private static final String APPROVAL = "--approval-above";
    private static final String CUSTODIAN_LIMIT = "--custodian-day-limit";

    private TermsCommands()
    {
    }

    @Command(name = "set",
        description = "Set an asset's custodian (the bank or wallet service that holds it), and the fee and limits " +
            "for paying it in and out. Settings that you leave out stay as they are. Two-person control begins when " +
            "an asset gets a custodian.")
    static final class Set extends OperatorCommand
    {
        @Parameters(index = "0", paramLabel = "ASSET", description = "The asset's symbol.")
        private String asset;

        @Option(names = "--custodian", paramLabel = "NAME",
            description = "A participant of the role CUSTODIAN, or none, which stops new withdrawals.")
        private String custodian;

        @Option(names = "--minimum", paramLabel = "AMOUNT",
            description = "The smallest amount of a withdrawal (at first: 0).")
        private BigDecimal minimum;

        @Option(names = "--fee", paramLabel = "AMOUNT",
            description = "The fee that is charged on top of each withdrawal (at first: 0).")
        private BigDecimal fee;

        @Option(names = "--day-limit", paramLabel = "AMOUNT",
            description = "The most that a trader may withdraw in a day (UTC), or none (at first: none).")
        private String dayLimit;

        @Option(names = APPROVAL, paramLabel = "AMOUNT",
            description = "A trader's withdrawals beyond this in a day need approval, or none. The first terms of an " +
            "asset must state it.")
        private String approvalAbove;

        @Option(names = "--destination-wait", paramLabel = "DURATION",
            description = "How long a trader must wait before withdrawing to a new destination: 0s to 365d (at " +
            "first: 24h).")
        private String destinationWait;

        @Option(names = CUSTODIAN_LIMIT, paramLabel = "AMOUNT",
            description = "The most that the custodian may credit in a day, or none. The same limit applies " +
            "separately to what it takes and reverses. The first terms of an asset must state it.")
        private String custodianDayLimit;

        @Option(names = "--one-person",
            description = "Name the custodian without beginning two-person control. One operator can then pay out " +
            "alone.")
        private boolean isOnePerson;

        @Override
        protected void check()
        {
            changed(FundingTexts.defaults(asset), GavelOperator.NO_PARTICIPANT);
        }

        @Override
        protected String plan()
        {
            final boolean namesCustodian = custodian != null && !NONE.equalsIgnoreCase(custodian);
            if (!namesCustodian)
            {
                return super.plan();
            }
            return super.plan() + (isOnePerson ? " " : " A new custodian begins two-person control. ") +
                FundingTermsChanges.repeatWarning(asset, custodian);
        }

        private FundingTerms changed(final FundingTerms now, final int custodianId)
        {
            return new FundingTerms(asset, custodianId, Objects.requireNonNullElse(minimum, now.minimum()),
                Objects.requireNonNullElse(fee, now.fee()), limit("--day-limit", dayLimit, now.dayLimit()),
                limit(APPROVAL, approvalAbove, now.approvalAbove()),
                waitingTime("--destination-wait", destinationWait, now.destinationWait()),
                limit(CUSTODIAN_LIMIT, custodianDayLimit, now.custodianDayLimit()));
        }

        @Override
        protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
        {
            final Optional<FundingTerms> known = FundingTermsChanges.funded(client, asset).map(FundedAsset::terms);
            if (known.isEmpty())
            {
                checkFirstTerms(client);
            }
            final FundingTerms now = known.orElse(FundingTexts.defaults(asset));
            final int custodianId = custodian == null ? now.custodianId() : NONE.equalsIgnoreCase(custodian) ?
                GavelOperator.NO_PARTICIPANT : Participants.idOf(client, custodian, output, "--custodian");
            // A person has read this in the plan.
            if (!output.caller().isPerson() && FundingTermsChanges.mayReplaceCustodian(known.orElse(null), custodianId))
            {
                output.progress("warning: " + FundingTermsChanges.repeatWarning(asset, custodian));
            }
            final boolean beginsControl =
                !isOnePerson && FundingTermsChanges.beginsControl(client, known.orElse(null), custodianId);
            if (beginsControl)
            {
                ProposalChanges.requirePeople(client, "give --one-person");
            }
            FundingTermsChanges.set(known.orElse(null), changed(now, custodianId), Participants.names(client),
                beginsControl).run(client, operator, output);
        }

        private void checkFirstTerms(final GavelClient client) throws InterruptedException
        {
            final List<String> assets = VenueOptions.await(client.assets()).stream().map(Asset::symbol).toList();
            if (!assets.contains(asset))
            {
                throw output.wrongArgument(Spelling.noAsset(asset, assets.stream()));
            }
            output.refuseIf(custodian == null, asset + " has no funding terms yet: name its --custodian");
            final Optional<String> missing = FundingTermsChanges.missingLimits(asset, APPROVAL, CUSTODIAN_LIMIT,
                option -> (APPROVAL.equals(option) ? approvalAbove : custodianDayLimit) != null);
            if (missing.isPresent())
            {
                throw output.wrongArgument(missing.get());
            }
        }
    }

    @Command(name = "terms",
        description = "List the assets that are set up for deposits and withdrawals, with their settings.")
    static final class ListAll extends QueryCommand
    {
        @Override
        protected void run(final GavelClient client) throws InterruptedException
        {
            final Map<Integer, String> names = Participants.names(client);
            final ObjectNode document = Output.object();
            final ArrayNode rows = document.putArray("assets");
            final Table table = new Table("ASSET", "CUSTODIAN", ">MINIMUM", ">FEE", ">DAY LIMIT", ">APPROVAL ABOVE",
                ">WAIT", ">CUSTODIAN'S LIMIT", "WITHDRAWALS", ">VERSION");
            for (final FundedAsset funded : VenueOptions.await(client.funding().assets()))
            {
                final FundingTerms terms = funded.terms();
                rows.add(document(funded, names));
                table.row(terms.asset(),
                    terms.custodianId() < 0 ? null : Participants.shown(names, terms.custodianId()),
                    plain(terms.minimum()), plain(terms.fee()), plain(terms.dayLimit()), plain(terms.approvalAbove()),
                    FundingTexts.of(terms.destinationWait()), plain(terms.custodianDayLimit()),
                    FundingTexts.withdrawals(funded), funded.assetVersion() == 0 ? null : funded.assetVersion());
            }
            output.print(document, rows.isEmpty() ? "no asset has funding terms" : table.toString());
        }
    }
}
