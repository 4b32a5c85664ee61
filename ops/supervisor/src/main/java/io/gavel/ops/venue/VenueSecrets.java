package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.format.Directories;
import io.gavel.ops.cli.Secrets;
import io.gavel.venue.ArchiveCredentials;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The secrets that go into a venue's folders.
 *
 * @param passwords of people, by participant. No host keeps them.
 * @param nodeKeys  the secret keys of each node's file.
 * @param files     the text of each file that a client gateway needs, by its name.
 */
record VenueSecrets(Map<String, String> passwords, Map<String, String> nodeKeys, Map<String, String> files)
{
    static final String TRADER = "alice";
    static final String OTHER_TRADER = "bob";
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

    /** The gateways' files of a host. The nodes' keys are copied with their other settings. */
    static VenueSecrets of(final VenueFolder host) throws IOException
    {
        final Map<String, String> files = new HashMap<>();
        for (final Path file : Directories.entries(host.secrets()))
        {
            final String name = file.getFileName().toString();
            if (MASTER_KEY.equals(name) || name.matches("gateway\\d*\\.password"))
            {
                files.put(name, Files.readString(file));
            }
        }
        return new VenueSecrets(Map.of(), Map.of(), files);
    }
}
