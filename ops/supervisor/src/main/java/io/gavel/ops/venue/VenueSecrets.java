package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.format.Directories;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.VenueFile;
import io.gavel.venue.ArchiveCredentials;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The secrets that go into a venue's folders.
 *
 * @param passwords of people, by participant. No host keeps them.
 * @param nodeKeys  the secret keys of each node's file.
 * @param files     the text of each file that a client gateway or a console needs, by its name.
 */
record VenueSecrets(Map<String, String> passwords, Map<String, String> nodeKeys, Map<String, String> files)
{
    static final String TRADER = "alice";
    static final String OTHER_TRADER = "bob";
    /** The logon for when the consoles are down. */
    static final String EMERGENCY = "sealed";
    static final String CONSOLE_PASSWORD = FolderProcess.CONSOLE + ".password";
    static final String FACTOR_KEY = "factor.key";
    static final String GATEWAY_PASSWORDS = "gateway\\d*\\.password";
    private static final String MASTER_KEY = "master.key";

    /** New ones, for so many groups of client gateways. */
    static VenueSecrets random(final int groups)
    {
        final String operator = Secrets.random();
        final Map<String, String> files = new HashMap<>(Map.of(MASTER_KEY, Secrets.random() + Secrets.random() + "\n"));
        final String gateway = Secrets.random() + "\n";
        for (int group = 0; group < groups; group++)
        {
            files.put(NewVenue.ofGroup("gateway", group) + ".password", gateway);
        }
        return new VenueSecrets(
            Map.of(VenueFile.OPERATOR, operator, TRADER, Secrets.random(), OTHER_TRADER, Secrets.random()),
            Map.of(NodeSetting.OPERATOR_VERIFIER.key(), Secrets.verifier(operator.toCharArray()).format(),
            NodeSetting.NODE_KEY.key(), ArchiveCredentials.newNodeKey(),
            NodeSetting.FOLLOWER_KEY.key(), ArchiveCredentials.newFollowerKey()), files);
    }

    /** The same for a venue of several hosts, which has no sample traders, and whose staff need second factors. */
    static VenueSecrets ofHosts(final int groups)
    {
        final VenueSecrets usual = random(groups);
        final Map<String, String> files = new HashMap<>(usual.files);
        files.put(CONSOLE_PASSWORD, Secrets.random() + "\n");
        files.put(FACTOR_KEY, Secrets.random() + Secrets.random() + "\n");
        return new VenueSecrets(
            Map.of(VenueFile.OPERATOR, usual.passwords.get(VenueFile.OPERATOR)), usual.nodeKeys, files);
    }

    boolean hasFactors()
    {
        return files.containsKey(CONSOLE_PASSWORD) && files.containsKey(FACTOR_KEY);
    }

    /** The files that all hosts share, as one host has them. The nodes' keys are copied with their other settings. */
    static VenueSecrets of(final VenueFolder host) throws IOException
    {
        final Map<String, String> files = new HashMap<>();
        for (final Path file : Directories.entries(host.secrets()))
        {
            final String name = file.getFileName().toString();
            if (Set.of(MASTER_KEY, CONSOLE_PASSWORD, FACTOR_KEY).contains(name) || name.matches(GATEWAY_PASSWORDS))
            {
                files.put(name, Files.readString(file));
            }
        }
        return new VenueSecrets(Map.of(), Map.of(), files);
    }
}
