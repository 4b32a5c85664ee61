package io.gavel.ops.doctor;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.HostPlan;
import io.gavel.ops.watch.Sample;
import io.gavel.ops.watch.VenueWatch;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Goes through what a venue needs before it takes real money, in the order in which an operator should mend it. */
record GoLive(VenueOptions venue, Output output, URI prometheus)
{
    List<Finding> findings() throws IOException, InterruptedException
    {
        final VenueFile file = venue.venue(output);
        final Optional<Path> folder = venue.source().map(source -> source.toAbsolutePath().normalize().getParent());
        final List<HostPlan> hosts = folder.isEmpty() ? List.of() : HostPlan.in(folder.get());
        final Sample sample = new VenueWatch(file).poll();
        final List<Finding> findings = new ArrayList<>(new GoLiveNodes(sample).findings());

        if (hosts.stream().mapToInt(HostPlan::nodes).sum() < sample.nodes().size())
        {
            final String mend = "give --venue the folder that ./gavel init has written, with the hosts' folders in it";
            Stream.of("backup", "rehearsal", "TLS").forEach(check ->
                findings.add(Finding.unseen(check, "the folders of some hosts are not here", mend)));
        }
        else
        {
            findings.addAll(new GoLiveBackups(folder.orElseThrow(), hosts, Instant.now()).findings());
            findings.add(new GoLiveTls(hosts, file.certificates()).finding());
        }
        findings.add(new GoLiveAlerts(prometheus, sample, hosts).finding());
        findings.addAll(people(sample, hosts));
        return findings;
    }

    private List<Finding> people(final Sample sample, final List<HostPlan> hosts)
        throws IOException, InterruptedException
    {
        if (sample.leader().isEmpty())
        {
            return GoLivePeople.unseen("no node leads", "start the nodes first");
        }
        try (GavelClient client = venue.connectOperator(output))
        {
            return new GoLivePeople(client, hosts).findings();
        }
        catch (final GavelException | CommandFailure e)
        {
            return GoLivePeople.unseen(Errors.describe(e), "name an operator by --participant and --password-file");
        }
    }
}
