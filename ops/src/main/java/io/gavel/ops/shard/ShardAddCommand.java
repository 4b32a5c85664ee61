package io.gavel.ops.shard;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.LogonRefusedException;
import io.gavel.engine.shard.state.Lease;
import io.gavel.ops.action.ProposalChanges;
import io.gavel.ops.action.SmallLimits;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.FillLogons;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.SetupCommand;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.venue.ShardIds;
import io.gavel.ops.watch.ForgottenShards;
import io.gavel.ops.watch.Verdict;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Makes an empty cluster a shard, and fills it with the venue's reference data. */
@Command(name = "add",
    description = "Add an empty cluster of nodes to the venue as a new shard, or tell the venue that a shard's " +
        "nodes have changed.",
    footer = {"",
        "Give this command as the participant 'operator', whose password the new cluster must know too, unless it has",
        "a fill password. No asset can move between shards until the new shard has its copy of the venue's settings.",
        "A venue with several shards needs ./gavel courier to be running."})
final class ShardAddCommand extends SetupCommand
{
    @Parameters(arity = "0..1", paramLabel = "MEMBERS", description = "The cluster's nodes, as HOST:PORT,...")
    private String members;

    @Option(names = "--slot-ranges", paramLabel = "N", defaultValue = "2",
        description = "Room for open orders, in units of 1,048,576. The venue has 16, and shard 0 keeps those that " +
        "are left (default: ${DEFAULT-VALUE}).")
    private int slotRanges;

    @Option(names = "--cancel", description = "Take back the shard that is not filled yet.")
    private boolean isCancel;

    @Option(names = "--fill-password-file", paramLabel = "FILE",
        description = "A file with the password whose verifier the new cluster's nodes have as gavel.fill.verifier. " +
        "Two-person control requires it.")
    private Path fillPasswordFile;

    @Option(names = "--lease", paramLabel = "DURATION|off", converter = LeaseCommand.DurationOrOff.class,
        description = "With shard 1, the venue gets this lease: see ./gavel shard lease (default: 30s).")
    private Duration lease = ShardMap.DEFAULT_LEASE;

    @Mixin
    private Timeout timeout;

    private long venueId;
    private int behaviour;
    private boolean isEmpty;
    private boolean takesStaffPassword;
    private ForgottenShards forgotten;

    @Override
    protected void check() throws IOException
    {
        output.refuseIf(isCancel == (members != null), "give either MEMBERS or --cancel");
        output.refuseIf(isCancel && fillPasswordFile != null, "--fill-password-file has no use with --cancel");
        output.checkRange("--slot-ranges", slotRanges, 1, ShardMap.SHARDS_MAX - 1);
        output.refuseIf(!Lease.isValid(TimeUnit.NANOSECONDS.convert(lease)), "--lease: expected 5s to 1h, or off");
        if (!isCancel)
        {
            members = output.checked("MEMBERS", () -> Members.parse(members)).toString();
            askCluster();
            forgotten = new ForgottenShards(venue.venue(output));
        }
    }

    @Override
    protected GavelClient connect() throws IOException
    {
        if (fillPasswordFile == null)
        {
            return super.connect();
        }
        final FillLogons logons = new FillLogons();
        logons.add(members, Secrets.fromFile(fillPasswordFile));
        return venue.connectOperator(output, logons);
    }

    private GavelClient connectCluster() throws IOException
    {
        try
        {
            final GavelClient cluster = venue.connectCluster(output, members);
            takesStaffPassword = true;
            return cluster;
        }
        catch (final LogonRefusedException refusal)
        {
            if (fillPasswordFile == null)
            {
                throw refusal;
            }
            return venue.connectCluster(output, members, Secrets.fromFile(fillPasswordFile));
        }
    }

    // Before the logon to the venue: if the cluster is a shard already, this session would end that one.
    private void askCluster() throws IOException
    {
        try (GavelClient cluster = connectCluster())
        {
            behaviour = cluster.behaviourVersion();
            venueId = VenueOptions.await(cluster.epochs()).venueId();
            isEmpty = ShardIds.isEmpty(cluster);
        }
        catch (final LogonRefusedException e)
        {
            throw new CommandFailure("the cluster at " + members + " refuses " + venue.operatorName(output) + ": " +
                "give this command as 'operator', and start its nodes with the verifier of that password. If they " +
                "have a gavel.fill.verifier, give its password by --fill-password-file", e);
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new CommandFailure(Errors.describe(e), e);
        }
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final List<ShardMap.Shard> shards = client.shards().placement().map().shards();
        final Optional<ShardMap.Shard> joining = shards.stream().filter(ShardMap.Shard::isJoining).findAny();
        if (isCancel)
        {
            final int id = joining.orElseThrow(() -> new CommandFailure("no shard is being filled, and one that is " +
                "filled stays: see ./gavel shard list")).shardId();
            AdminReports.accepted(operator.shards().cancelAdd());
            output.print(Output.object().put("cancelled", id),
                "shard " + id + " is taken back; empty its nodes' directories before you add it again");
            return;
        }

        final Optional<ShardMap.Shard> known = shards.stream().filter((each) -> each.venueId() == venueId).findAny();
        final boolean hasFirstId = venueId == VenueOptions.await(client.shard(0).epochs()).venueId();
        // Only a cluster with nothing to lose gets the advice to empty its directories.
        output.refuseIf(hasFirstId && !isEmpty, members + " is the venue's own first cluster: name an empty one");
        output.refuseIf(hasFirstId,
            members + " is the venue's own first cluster: name an empty one. If it is an empty one, it has got the " +
            "same id by chance: stop it, empty its nodes' data directories, and start it again");
        if (known.isPresent() && isMistakenFor(known.get()))
        {
            throw ShardIds.sameId(members, known.get().shardId());
        }
        if (known.isEmpty() && behaviour < client.behaviourVersion())
        {
            throw new CommandFailure("the cluster at " + members + " follows behaviour " + behaviour + ", and could " +
                "not take the changes of a venue of " + client.behaviourVersion() + ": see ./gavel activate");
        }
        if (known.isEmpty())
        {
            refuseBesideForgotten(client);
        }
        if (known.isEmpty() && !isEmpty)
        {
            throw ShardIds.notEmpty(members);
        }
        if (joining.isPresent() && !joining.equals(known))
        {
            throw new CommandFailure("shard " + joining.get().shardId() + " is not filled yet: repeat ./gavel shard " +
                "add " + joining.get().members() + ", or take it back by --cancel");
        }
        if (known.isEmpty())
        {
            checkLogons(client);
        }
        if (known.isEmpty())
        {
            new SmallLimits(client.shards().placement().map().count() + 1).tell(client, output);
        }
        add(client, operator, known);
    }

    // To take its nodes for the shard's new ones would cut the venue off from that shard, and from the funds on it.
    private boolean isMistakenFor(final ShardMap.Shard shard)
    {
        final boolean wouldReplaceFilledShard = !shard.isJoining() && !shard.members().equals(members);
        return wouldReplaceFilledShard && isEmpty && ForgottenShards.mapOfFurtherShard(members).isEmpty();
    }

    private void checkLogons(final GavelClient client) throws InterruptedException
    {
        final boolean isControlOn = ProposalChanges.isControlOn(client);
        if (isControlOn)
        {
            ProposalChanges.requireCourier(client);
        }
        if (takesStaffPassword && (isControlOn || fillPasswordFile != null))
        {
            throw new CommandFailure("the cluster at " + members + " takes the operator's password, so one person " +
                "could fill it with false data. Start it with empty directories and a gavel.fill.verifier, and give " +
                "--fill-password-file: see docs/shards/two-person-control.md#add-a-shard");
        }
    }

    // A new shard would take the id of a forgotten one, and its line in the venue's file.
    private void refuseBesideForgotten(final GavelClient client) throws InterruptedException
    {
        final long firstId = VenueOptions.await(client.shard(0).epochs()).venueId();
        final Optional<ShardMap> own = isEmpty ? Optional.empty() :
            ForgottenShards.mapOfFurtherShard(members).filter((map) -> map.shards().get(0).venueId() == firstId);
        if (own.isPresent())
        {
            throw new CommandFailure("the cluster at " + members + " is shard " + own.get().ownId() + " of this " +
                "venue, but shard 0 does not know it. If it was taken back, empty its nodes' directories. If it has " +
                "traded, keep them, and restore shard 0 from a later backup");
        }
        for (final Verdict found : client.isSharded() ? List.<Verdict>of() : forgotten.find())
        {
            if (found.level() == Verdict.Level.CRITICAL)
            {
                throw new CommandFailure(found.sentence() + " " + found.reasons().get(0) + " " + found.nextStep());
            }
        }
    }

    private void add(final GavelClient client, final GavelOperator operator, final Optional<ShardMap.Shard> known)
        throws InterruptedException
    {
        final boolean isStored = known.filter((shard) -> shard.members().equals(members)).isPresent();
        // Under two-person control, a repeat would only become another proposal.
        final int id = isStored && ProposalChanges.isControlOn(client) ? known.get().shardId() : send(operator, known);
        final boolean isNew = known.map(ShardMap.Shard::isJoining).orElse(true);
        if (isNew)
        {
            output.progress("filling shard " + id + " with the venue's reference data");
            ShardCalls.carry(client, output, timeout.duration);
        }
        // Only now, as a shard that can't be filled must not stop the venue.
        if (isNew && id == 1 && !lease.isZero())
        {
            AdminReports.accepted(operator.shards().setLease(lease));
            output.progress("a shard stops trading after " + lease.toSeconds() + " s without word from every other " +
                "one, which ./gavel courier brings: see ./gavel shard lease");
        }
        ShardCommand.note(venue, output, id, members);
        output.print(Output.object().put("shardId", id).put("members", members), "shard " + id + " is at " + members +
            (isNew ? "\nkeep ./gavel courier running, and give the shard assets by ./gavel shard move ASSET " + id :
            ""));
    }

    private int send(final GavelOperator operator, final Optional<ShardMap.Shard> known) throws InterruptedException
    {
        final CompletableFuture<AdminReport> answer = operator.shards().add(venueId, members, slotRanges);
        final AdminReport report = VenueOptions.await(answer);
        if (report.rejectReason() == RejectReason.INVALID_SHARD)
        {
            throw new CommandFailure(
                "shard 0 can't spare " + slotRanges + " ranges of order slots: give fewer --slot-ranges");
        }
        if (report.rejectReason() != RejectReason.ALREADY_SO)
        {
            AdminReports.accepted(answer);
        }
        return known.map(ShardMap.Shard::shardId).orElse((int)report.resultId());
    }
}
