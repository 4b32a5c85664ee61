package io.gavel.ops.cli;

import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.remote.VenuePointer;
import io.gavel.text.TextException;
import io.gavel.text.TextFile;
import io.gavel.venue.Members;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Finds and reads the file of the venue that a command means. A mixin of {@link VenueOptions}. */
final class VenueSearch
{
    @Option(names = "--venue", paramLabel = "FILE",
        description = "The venue's file or folder (default: $GAVEL_VENUE, the context in use, or the one that runs).")
    private Path venue;

    @Option(names = "--context", paramLabel = "NAME", description = "A venue that ./gavel context has kept.")
    String context;

    @Option(names = "--members", paramLabel = "HOST:PORT,...",
        description = "The venue's nodes, by node id, instead of a file.")
    private String members;

    @Option(names = "--gateway", paramLabel = "URL", description = "The gateway, instead of the file's.")
    URI gateway;

    // Whether the members may be tls:// gateways.
    boolean mayBeGateways;
    // Once it is found: the venue's file, and that of the certificates which it names. Null where there is none.
    Path source;
    Path trust;

    /** Whether an option names the venue. */
    boolean isNamed()
    {
        return venue != null || context != null || members != null;
    }

    /** Without an option that names the venue, it also takes the context in use. */
    VenueFile find(final Output output) throws IOException
    {
        if (context != null)
        {
            output.refuseIf(venue != null || members != null,
                "--context names a venue: leave out --venue and --members");
            return readContext(output);
        }
        if (members != null)
        {
            output.refuseIf(venue != null, "--venue and --members both name a venue: leave one out");
            return check(new VenueFile(members, gateway, null, Map.of(), null), "--members", output);
        }
        final String environment = System.getenv("GAVEL_VENUE");
        if (venue != null)
        {
            return read(venue, "--venue " + venue, output);
        }
        if (environment != null && !environment.isEmpty())
        {
            return read(Path.of(environment), "GAVEL_VENUE " + environment, output);
        }
        return findUnnamed(output);
    }

    private VenueFile readContext(final Output output) throws IOException
    {
        return read(new Contexts(output.caller()).file(context), "context " + context, output);
    }

    private VenueFile findUnnamed(final Output output) throws IOException
    {
        final Path pointer = VenuePointer.ofProject();
        context = new Contexts(output.caller()).current().orElse(null);
        if (context != null)
        {
            final VenueFile chosen = readContext(output);
            final Optional<Path> demo = pointed(pointer, output).filter(Files::exists);
            // What somebody tries out on a demo must not reach a real venue that was chosen last week.
            if (output.caller().variable("GAVEL_CONTEXT").isEmpty() && demo.isPresent() &&
                !read(demo.get(), demo.get().toString(), output).members().equals(chosen.members()))
            {
                throw output.wrongArgument("a demo runs, and context " + context + " is in use: give --context " +
                    context + ", or turn to the demo by ./gavel context use --none");
            }
            return chosen;
        }
        final Path pointed = pointed(pointer, output).orElseThrow(() -> new CommandFailure(
            "no venue: start one by ./gavel demo or ./gavel up, or name one by --venue, --members or GAVEL_VENUE",
            Errors.WRONG_ARGUMENT, null));
        if (!Files.exists(pointed))
        {
            throw new CommandFailure("the demo that " + pointer + " names is gone: start one by ./gavel demo, or " +
                "name a venue by --venue, --members or GAVEL_VENUE", Errors.WRONG_ARGUMENT, null);
        }
        return read(pointed, pointed.toString(), output);
    }

    private static Optional<Path> pointed(final Path pointer, final Output output)
    {
        try
        {
            return VenuePointer.read(pointer);
        }
        catch (final IOException | IllegalArgumentException e)
        {
            throw output.wrongArgument(pointer + " cannot be read as a properties file: remove it, or name a venue " +
                "by --venue, --members or GAVEL_VENUE");
        }
    }

    private VenueFile read(final Path given, final String name, final Output output) throws IOException
    {
        final Path path = Files.isDirectory(given) ? given.resolve(VenueFile.NAME) : given;
        output.checkReadable(name, path);
        final VenueFile read;
        try
        {
            read = VenueFile.read(path);
            source = path;
            trust = Optional.ofNullable(TextFile.properties(path).getProperty(VenueOptions.TRUST))
                .map(file -> path.resolveSibling(TextFile.strip(file))).orElse(null);
        }
        catch (final TextException e)
        {
            throw output.wrongArgument(e.getMessage());
        }
        catch (final IOException e)
        {
            throw output.wrongArgument(name + ": cannot be read (" + Errors.describe(e) + ")");
        }
        catch (final IllegalArgumentException e)
        {
            throw output.wrongArgument(name + ": " + e.getMessage());
        }
        return check(gateway == null ? read :
            new VenueFile(read.members(), gateway, read.clientGateway(), read.passwords(), read.defaultParticipant(),
            read.reports(), read.otherGroups(), read.shardReports(), read.shards(),
            read.certificates()), name, output);
    }

    private VenueFile check(final VenueFile file, final String name, final Output output)
    {
        // The SDK checks the addresses of gateways.
        if (!file.members().contains("tls://"))
        {
            output.checked(name, () -> Members.parse(file.members()));
        }
        else if (!mayBeGateways)
        {
            throw output.wrongArgument(name + " names client gateways, and this command needs the venue's nodes");
        }
        return file;
    }
}
