package io.gavel.ops.cli;

import io.gavel.client.AdminReport;
import io.gavel.client.ExecutionListener;
import io.gavel.client.GavelClient;
import io.gavel.client.transport.Gateways;
import io.gavel.ops.remote.VenueFile;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import io.gavel.venue.ShardPage;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Which venue a command is for, and who gives it. A mixin. The venue is the first of {@code --members},
 * {@code --venue}, {@code --context}, the environment's {@code GAVEL_VENUE}, the context in use and the demo that runs.
 */
public final class VenueOptions
{
    /** The key of a venue's file that names the certificates of its gateways. A relative path starts beside it. */
    public static final String TRUST = "gavel.trust";

    /** Connections of the command line, apart from those that programs take from 0 on. */
    private static final int CONNECTION_ID = 15;

    /** Connection of what serves for long, so that no command ends it. */
    private static final int SERVER_CONNECTION_ID = 14;

    private static final long ANSWER_SECONDS = 30;

    private static final ExecutionListener NO_LISTENER = report -> {};

    @Mixin
    private final VenueSearch search = new VenueSearch();

    @Option(names = "--participant", paramLabel = "NAME",
        description = "Who gives the command (default: the operator for what operators do, else the file's trader).")
    private String participant;

    @Mixin
    private final Passwords passwords = new Passwords(this);

    @Option(names = "--connection", paramLabel = "0..15",
        description = "The participant's connection to use: a newer session of the same one ends an older " +
        "(default: " + CONNECTION_ID + ", of a client gateway " + SERVER_CONNECTION_ID + ").")
    private Integer connectionId;

    private final Connector connector;
    private VenueFile file;
    private Integer shardId;
    private boolean hasNamedCluster;

    /** Logs a client on. */
    @FunctionalInterface
    public interface Connector
    {
        /** Logs on. */
        GavelClient connect(GavelClient.Context context);
    }

    /** Options that are still to be read. */
    public VenueOptions(final Connector connector)
    {
        this.connector = connector;
    }

    /**
     * The venue that is meant.
     *
     * @param output of the command, to name it where the venue is not clear.
     */
    public VenueFile venue(final Output output) throws IOException
    {
        if (file == null)
        {
            file = search.find(output);
            if (shardId != null)
            {
                file = cluster(output);
            }
            else if (!file.shards().isEmpty())
            {
                nameCluster(output);
            }
        }
        return file;
    }

    /** Has the venue's file stand for one of its shards alone. Call it first. */
    void narrowTo(final int id)
    {
        shardId = id;
    }

    private VenueFile cluster(final Output output) throws IOException
    {
        if (shardId == 0)
        {
            return file.withShards(Map.of());
        }
        final List<String> shards = shardMembers(output);
        if (shardId < 0 || shardId >= shards.size())
        {
            throw output.wrongArgument(
                ShardOption.NAME + " " + shardId + ": no such shard is known at " + file.members() +
                "; see ./gavel shard list, or name the shard's own --members");
        }
        return file.ofCluster(shards.get(shardId), search.gateway != null ? search.gateway :
            Optional.ofNullable(file.shards().get(shardId)).map(VenueFile.Shard::gateway).orElse(null));
    }

    // Who leaves the option out must not take what a command does for the whole venue.
    private void nameCluster(final Output output)
    {
        if (shardId == null && !hasNamedCluster && output.spec().mixins().containsKey("cluster"))
        {
            hasNamedCluster = true;
            output.progress("this is about shard 0 alone: " + ShardOption.NAME + " ID names another");
        }
    }

    /**
     * The members of each shard by its id, without a logon: as shard 0's nodes say, or else as the file does. A venue
     * without shards has its own alone.
     */
    public List<String> shardMembers(final Output output) throws IOException
    {
        final List<String> all = new ArrayList<>(List.of(venue(output).members()));
        final Optional<ShardMap> map = ShardPage.ask(members(output));
        map.filter(told -> told.ownId() == 0)
            .ifPresent(told -> told.shards().stream().skip(1).forEach(each -> all.add(each.members())));
        while (map.isEmpty() && file.shards().containsKey(all.size()))
        {
            all.add(file.shards().get(all.size()).members());
        }
        return all;
    }

    /** Whether an option, or the context in use once the venue was looked for, names the venue. */
    public boolean isNamed()
    {
        return search.isNamed();
    }

    /** The file that the venue was read from, once it has been found. */
    public Optional<Path> source()
    {
        return Optional.ofNullable(search.source);
    }

    /** The venue that is meant, for a command that does without. One that an option names has to be there. */
    public Optional<VenueFile> knownVenue(final Output output) throws IOException
    {
        try
        {
            return Optional.of(venue(output));
        }
        catch (final CommandFailure | ParameterException e)
        {
            if (search.isNamed())
            {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** The venue as a person knows it: its context, where it has one, and its nodes. */
    public String name(final Output output) throws IOException
    {
        final String nodes = venue(output).members();
        return search.context == null ? nodes : search.context + " (" + nodes + ")";
    }

    /** The venue with the password of who gives the command, where the options name either. */
    public VenueFile withCredentials(final Output output) throws IOException
    {
        final VenueFile known = venue(output);
        if (participant == null && !passwords.hasFile())
        {
            return known;
        }
        final String name = participant == null ? VenueFile.OPERATOR : participant;
        final Map<String, String> all = new HashMap<>(known.passwords());
        all.put(name, new String(passwords.knows(output, name) ? password(output, name) : Secrets.ask(name)));
        return new VenueFile(known.members(), known.gateway(), known.clientGateway(), all,
            participant == null ? known.defaultParticipant() : participant, known.reports(),
            known.otherGroups(), known.shardReports(), known.shards());
    }

    /** Whether the call itself names a participant or a password. */
    public boolean namesCaller()
    {
        return participant != null || passwords.isGiven();
    }

    /** Trusts the certificates that the venue's file names; null where it names none. */
    public SSLContext trust(final Output output) throws IOException
    {
        venue(output);
        return search.trust == null ? null : output.checked(TRUST, () -> Gateways.trusting(search.trust));
    }

    /** The nodes. */
    public Members members(final Output output) throws IOException
    {
        return Members.parse(venue(output).members());
    }

    /** Where the command finds market data. */
    public MarketDataGateways gateways(final Output output) throws IOException
    {
        return new MarketDataGateways(venue(output), search.gateway != null, output);
    }

    /** Logs on as an operator, unless {@code --participant} names somebody else. */
    public GavelClient connectOperator(final Output output) throws IOException
    {
        return connect(output, operatorName(output), NO_LISTENER);
    }

    /** The same, where some shards are at other members than the venue knows. They are given by their ids. */
    public GavelClient connectOperator(final Output output, final Map<Integer, String> moved) throws IOException
    {
        return connect(output, operatorName(output), operatorContext(output, CONNECTION_ID)
            .allShards((shard, id) -> shard.members(moved.getOrDefault(id, shard.members()))));
    }

    /** The same, where new clusters may take only their fill passwords. */
    public GavelClient connectOperator(final Output output, final FillLogons fillLogons) throws IOException
    {
        return connect(output, operatorName(output), operatorContext(output, CONNECTION_ID).allShards(fillLogons));
    }

    /** Who acts as an operator: {@code --participant}, or else the one that the venue's file has. */
    public String operatorName(final Output output) throws IOException
    {
        return participant == null ? operator(venue(output)) : participant;
    }

    /** That of {@code --participant}, or else the given name. It needs no venue. */
    public String participantOr(final String otherwise)
    {
        return participant == null ? otherwise : participant;
    }

    /** An operator's credentials for the archives; none where no password is known, which they refuse. */
    public ArchiveCredentials operatorCredentials(final Output output) throws IOException
    {
        final String name = operatorName(output);
        return passwords.knows(output, name) ?
            ArchiveCredentials.ofParticipant(name, password(output, name)) : ArchiveCredentials.NONE;
    }

    /** By what a server follows the events: the environment's follower key, or else as an operator's command does. */
    public ArchiveCredentials followerCredentials(final Output output) throws IOException
    {
        final String key = System.getenv().getOrDefault(ArchiveCredentials.FOLLOWER_KEY_VARIABLE, "");
        return key.isBlank() ? operatorCredentials(output) :
            output.checked(ArchiveCredentials.FOLLOWER_KEY_VARIABLE, () -> ArchiveCredentials.ofFollower(key));
    }

    // The context of a risk officer, or of a second operator, has that participant's password only.
    private String operator(final VenueFile known)
    {
        return search.context == null || known.defaultParticipant() == null ||
            known.passwords().containsKey(VenueFile.OPERATOR) ? VenueFile.OPERATOR : known.defaultParticipant();
    }

    /** Logs on as a trader: {@code --participant}, or the one that the venue's file names. */
    public GavelClient connectTrader(final Output output) throws IOException
    {
        return connectTrader(output, NO_LISTENER);
    }

    /** The same, with a listener for the trader's reports. */
    public GavelClient connectTrader(final Output output, final ExecutionListener listener) throws IOException
    {
        allowGateways();
        return connect(output, participant(output), listener);
    }

    /** Who acts where it is no operator: {@code --participant}, or the one that the venue's file names. */
    public String participant(final Output output) throws IOException
    {
        final String name = participant == null ? venue(output).defaultParticipant() : participant;
        output.refuseIf(name == null, "name who trades by --participant");
        return name;
    }

    /** How a server logs on for long as a trader: {@code --participant}, or the one that the venue's file names. */
    public GavelClient.Context serverContext(final Output output) throws IOException
    {
        final String name = participant(output);
        return context(output, name, SERVER_CONNECTION_ID).password(password(output, name));
    }

    /** Lets the members be {@code tls://} gateways, for a command that needs no node's address. Call it first. */
    public void allowGateways()
    {
        search.mayBeGateways = true;
    }

    private GavelClient connect(final Output output, final String name, final ExecutionListener listener)
        throws IOException
    {
        final GavelClient client =
            connect(output, name, context(output, name, CONNECTION_ID).executionListener(listener).allShards());
        if (client.isSharded())
        {
            nameCluster(output);
        }
        return client;
    }

    /** Logs on as an operator to one cluster alone, which need not be of this venue. */
    public GavelClient connectCluster(final Output output, final String nodes) throws IOException
    {
        return connect(output, operatorName(output), operatorContext(output, CONNECTION_ID).members(nodes));
    }

    /** Logs on to a new cluster with its fill password. */
    public GavelClient connectCluster(final Output output, final String nodes, final char[] fillPassword)
        throws IOException
    {
        return connector.connect(
            context(output, VenueFile.OPERATOR, CONNECTION_ID).members(nodes).password(fillPassword));
    }

    /** How an operator logs on, but for the password: on {@code --connection}, or else the given one. */
    public GavelClient.Context operatorContext(final Output output, final int connection) throws IOException
    {
        return context(output, operatorName(output), connection);
    }

    /** The members of the venue, once it has been found. They are those of shard 0. */
    public String firstMembers()
    {
        return file.members();
    }

    /** Logs on with the password of the participant whom the context names. */
    public GavelClient connect(final Output output, final String name, final GavelClient.Context logon)
        throws IOException
    {
        return connector.connect(logon.password(password(output, name)));
    }

    /** That of {@code --connection}, or else the given one. */
    public int connectionId(final Output output, final int otherwise)
    {
        final int connection = connectionId == null ? otherwise : connectionId;
        output.checkRange("--connection", connection, 0, CONNECTION_ID);
        return connection;
    }

    private GavelClient.Context context(final Output output, final String name, final int otherwise)
        throws IOException
    {
        return new GavelClient.Context()
            .members(venue(output).members())
            .tls(Gateways.areIn(venue(output).members()) ? trust(output) : null)
            .participant(name)
            .connectionId(connectionId(output, otherwise))
            .errorHandler(error -> output.progress("client: " + Errors.describe(error)))
            .connectTimeout(Duration.ofSeconds(10));
    }

    /** The password of a participant: of {@code --password-file}, the environment, or the venue's file. */
    public char[] password(final Output output, final String name) throws IOException
    {
        return passwords.of(output, name);
    }

    /**
     * Waits for an answer.
     *
     * @throws CommandFailure where none came in time.
     */
    public static <T> T await(final CompletableFuture<T> answer) throws InterruptedException
    {
        try
        {
            return answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
        }
        catch (final ExecutionException e)
        {
            if (e.getCause() instanceof RuntimeException)
            {
                throw (RuntimeException)e.getCause();
            }
            throw new CommandFailure(Errors.describe(e), e);
        }
        catch (final TimeoutException e)
        {
            throw new CommandFailure("no answer in " + ANSWER_SECONDS +
                " s, so whether it was done is not known: see ./gavel status", e);
        }
    }

    /** As {@link #await}, for code that can't pass an interruption on. It becomes a {@link CommandFailure}. */
    public static <T> T join(final CompletableFuture<T> answer)
    {
        try
        {
            return await(answer);
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted while waiting for the venue", e);
        }
    }

    /**
     * Waits for what an operator asked of a venue that a command set up for itself, where nothing may be refused.
     *
     * @throws CommandFailure where it was refused, or no answer came in time.
     */
    public static long done(final CompletableFuture<AdminReport> answer) throws InterruptedException
    {
        final AdminReport report = await(answer);
        if (report.isRejected())
        {
            throw new CommandFailure("the venue refused the set-up: " + report);
        }
        return report.resultId();
    }
}
