package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.remote.VenueFile;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Lets {@code up} open a drill's folder after the drill's networks, disks and database are gone. */
final class KeptFolder
{
    private KeptFolder()
    {
    }

    /**
     * Changes the files of a venue that has ended. Nodes that are no members keep their files, and lose their process.
     *
     * @param names of the members' processes, by node id.
     */
    static void detach(final VenueFolder folder, final Members members, final List<String> names) throws IOException
    {
        final boolean isMoved = members.nodes().stream().anyMatch(node -> !node.host().startsWith("127."));
        final Members list = isMoved ? NewVenue.onLoopback(FreePorts.blocks(names.size()), names.size()) : members;
        for (int nodeId = 0; nodeId < names.size(); nodeId++)
        {
            final Path config = folder.config(names.get(nodeId));
            final String data = "data/" + names.get(nodeId);
            folder.setMembers(config, nodeId, list, Members.NONE);
            VenueFolder.rewrite(config, Map.of(NodeSetting.DATA_DIR.key(), data));
            final Path stored = folder.path().resolve(data).resolve("members");
            if (isMoved && Files.exists(stored))
            {
                // Without this file a node takes the list of its configuration.
                Files.move(stored, stored.resolveSibling("members.before"));
            }
        }
        folder.changeProcesses(process -> switch (process.command().get(0))
        {
            case FolderProcess.NODE -> names.contains(process.name()) ? process : null;
            case FolderProcess.CLIENT_GATEWAY -> process.without(List.of("--host", "--records"));
            default -> process;
        });
        final VenueFile file = VenueFile.read(folder.venueFile());
        if (file.clientGateway() != null)
        {
            VenueFolder.rewrite(folder.venueFile(), Map.of("gavel.client.gateway.url",
                NewVenue.url(NewVenue.LOOPBACK, file.clientGateway().getPort()).toString()));
        }
    }
}
