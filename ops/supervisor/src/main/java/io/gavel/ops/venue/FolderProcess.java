package io.gavel.ops.venue;

import io.gavel.ops.yaml.Mistake;
import io.gavel.ops.yaml.YamlFile;
import io.gavel.ops.yaml.YamlValue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A process that {@code up} runs, as the file {@link VenueFolder#PROCESSES} has it.
 *
 * @param heap    as {@code -Xmx} takes it.
 * @param command the arguments of {@code ./gavel}, whose paths start at the folder.
 */
record FolderProcess(String name, String heap, List<String> command, List<String> javaOptions)
{
    static final String NODE = "node";
    static final String GATEWAY = "gateway";
    static final String CLIENT_GATEWAY = "client-gateway";
    static final String CONSOLE = "console";
    static final String REPORTER = "reporter";
    static final String BACKUP = "backup";

    static List<FolderProcess> read(final Path file) throws IOException
    {
        final List<FolderProcess> processes = new ArrayList<>();
        for (final YamlValue item : YamlFile.read(file).mapping(List.of("processes")).items("processes"))
        {
            item.mapping(List.of("name", "heap", "command", "javaOptions"));
            final FolderProcess process = new FolderProcess(
                item.matching("name", "\\w[\\w.-]{0,63}", "up to 64 letters, digits, '.', '_' and '-'"),
                item.matching("heap", "[1-9]\\d{0,6}[mMgG]", "a size such as 512m or 4g"),
                item.words("command"), item.words("javaOptions"));
            if (processes.stream().anyMatch(other -> other.name.equalsIgnoreCase(process.name)))
            {
                throw item.mistake("name", process.name + " is there twice");
            }
            if (process.command.isEmpty())
            {
                throw item.mistake("command", "command is missing");
            }
            if (process.is(NODE) && (process.option("--config") == null ||
                process.command.size() != (process.command.contains("--config") ? 3 : 2)))
            {
                throw item.mistake("command", "expected node --config FILE, with the node's settings in that file");
            }
            processes.add(process);
        }
        if (processes.isEmpty())
        {
            throw new Mistake(file + ": expected at least one process");
        }
        return processes;
    }

    /** As an item of the file's list. */
    String yaml()
    {
        return NewVenue.process(name, heap, List.of(yaml(command))) +
            (javaOptions.isEmpty() ? "" : "    javaOptions: " + yaml(javaOptions) + "\n");
    }

    private static String yaml(final List<String> words)
    {
        return words.stream().map(word -> "'" + word.replace("'", "''") + "'").toList().toString();
    }

    /** The same with more arguments. An option among them takes the place of the one that it had. */
    FolderProcess with(final List<String> arguments)
    {
        final FolderProcess rest = without(arguments.stream().map(word -> word.split("=")[0]).toList());
        return new FolderProcess(
            name, heap, Stream.concat(rest.command.stream(), arguments.stream()).toList(), javaOptions);
    }

    /** The same without these options and their values. */
    FolderProcess without(final List<String> options)
    {
        final List<String> rest = new ArrayList<>();
        boolean isDropped = false;
        for (final String word : command)
        {
            isDropped = word.startsWith("--") ? options.contains(word.split("=")[0]) : isDropped;
            if (!isDropped)
            {
                rest.add(word);
            }
        }
        return new FolderProcess(name, heap, rest, javaOptions);
    }

    /** Whether it runs this command of {@code ./gavel}. */
    boolean is(final String commandName)
    {
        return commandName.equals(command.get(0));
    }

    /** The value of an option; null where the command has none. */
    String option(final String option)
    {
        for (int i = 0; i < command.size(); i++)
        {
            if (command.get(i).startsWith(option + "="))
            {
                return command.get(i).substring(option.length() + 1);
            }
            if (command.get(i).equals(option) && i + 1 < command.size())
            {
                return command.get(i + 1);
            }
        }
        return null;
    }

    /**
     * The options by which a console reaches the nodes of further shards, if it reaches those of shard 0 by the files
     * that {@code up} watches. None if it has such options already.
     */
    List<String> shardCommands()
    {
        final String files = "data/node{node}.";
        final List<String> options = Stream.of("start-command", "restart-command")
            .filter(name -> option("--shard-" + name) == null && option("--" + name) != null &&
            option("--" + name).contains(files))
            .map(name -> "--shard-" + name + "=" + option("--" + name)
            .replace(files, VenueFolder.SHARDS + "/{shard}/" + files))
            .toList();
        return options.size() == 2 ? options : List.of();
    }

    /** {@code host:port} of the port that an option names; null where the command has none. */
    String address(final String portOption)
    {
        final String host = option("--metrics-port".equals(portOption) ? "--metrics-host" : "--host");
        return option(portOption) == null ? null : (host == null ? "127.0.0.1" : host) + ":" + option(portOption);
    }

    /** Where a browser reaches it; null where it has no {@code --port}. */
    URI url()
    {
        final String address = address("--port");
        if (address == null)
        {
            return null;
        }
        // Where a client gateway serves both, plain HTTP spares a browser on this machine the certificate's warning.
        final boolean isPlainEnough = servesPlain() && address.startsWith("127.");
        final boolean hasTls = hasCertificate() && !isPlainEnough;
        return URI.create((hasTls ? "https://" : "http://") + address + "/");
    }

    /** Whether its port takes requests without TLS. A console with a certificate never does. */
    boolean servesPlain()
    {
        final boolean isSelfSignedHere = command.contains("--tls-self-signed") &&
            (option("--host") == null || option("--host").matches("127\\..*|localhost|::1"));

        return !hasCertificate() || is(CLIENT_GATEWAY) && (isSelfSignedHere || command.contains("--plain-too"));
    }

    private boolean hasCertificate()
    {
        return option("--tls-certificate") != null || command.contains("--tls-self-signed");
    }
}
