package io.gavel.broker.books;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * Decides which assets of different venues are one. Outside ids decide first. Otherwise assets that were joined stay
 * joined, whatever they are renamed to, and the others join by equal symbols. The home's assets never move.
 */
final class AssetMatcher
{
    private final List<AssetLink> links;
    private final ToIntFunction<String> rank;
    // All of these hold places in the list of links.
    private final Map<Long, TreeSet<Integer>> byAsset = new HashMap<>();
    private final Map<String, List<Integer>> bySymbol = new HashMap<>();
    private final Map<String, List<Integer>> byOutsideId = new HashMap<>();

    /**
     * @param links of all venues, ordered by their rank.
     * @param rank  of a venue by its name, from 0 for the home.
     */
    AssetMatcher(final List<AssetLink> links, final ToIntFunction<String> rank)
    {
        this.links = new ArrayList<>(links);
        this.rank = rank;
        for (int i = 0; i < links.size(); i++)
        {
            final AssetLink link = links.get(i);
            move(i, link.assetId() != 0 && isContradicted(link, link.assetId()) ? 0 : link.assetId());
            bySymbol.computeIfAbsent(link.asset().symbol(), symbol -> new ArrayList<>()).add(i);
            byOutsideId.computeIfAbsent(link.asset().outsideId(), id -> new ArrayList<>()).add(i);
        }
        byOutsideId.remove("");
    }

    /** The links in their order, each with an asset. The function gives one for a link that joins no other. */
    List<AssetLink> match(final ToLongFunction<AssetLink> ownAsset)
    {
        for (int i = 0; i < links.size(); i++)
        {
            joinByOutsideId(i);
        }
        for (int i = 0; i < links.size(); i++)
        {
            joinBySymbol(i);
            if (links.get(i).assetId() == 0)
            {
                move(i, ownAsset.applyAsLong(links.get(i)));
            }
        }
        return links;
    }

    private void joinByOutsideId(final int place)
    {
        final AssetLink link = links.get(place);
        for (final int other : byOutsideId.getOrDefault(link.asset().outsideId(), List.of()))
        {
            final long assetId = links.get(other).assetId();
            if (assetId == 0 || assetId == link.assetId())
            {
                continue;
            }
            final boolean isLed = firstRank(assetId) < rank.applyAsInt(link.venue());
            if (isLed)
            {
                // Only a symbol can have put another asset of this venue there.
                membersAt(assetId, link.venue()).forEach(member -> move(member, 0));
            }
            if ((isLed || link.assetId() == 0) && membersAt(assetId, link.venue()).isEmpty())
            {
                move(place, assetId);
                return;
            }
        }
    }

    private void joinBySymbol(final int place)
    {
        final AssetLink link = links.get(place);
        for (final int other : bySymbol.get(link.asset().symbol()))
        {
            final long assetId = links.get(other).assetId();
            if (assetId != 0 && (link.assetId() == 0 || firstRank(assetId) < firstRank(link.assetId())) &&
                membersAt(assetId, link.venue()).isEmpty() && !isContradicted(link, assetId))
            {
                move(place, assetId);
                return;
            }
        }
    }

    private boolean isContradicted(final AssetLink link, final long assetId)
    {
        return members(assetId).stream().map(links::get).anyMatch(link::contradicts);
    }

    private int firstRank(final long assetId)
    {
        return rank.applyAsInt(links.get(members(assetId).first()).venue());
    }

    private List<Integer> membersAt(final long assetId, final String venue)
    {
        return members(assetId).stream().filter(member -> links.get(member).venue().equals(venue)).toList();
    }

    private TreeSet<Integer> members(final long assetId)
    {
        return byAsset.computeIfAbsent(assetId, id -> new TreeSet<>());
    }

    private void move(final int place, final long assetId)
    {
        members(links.get(place).assetId()).remove(place);
        members(assetId).add(place);
        links.set(place, links.get(place).to(assetId));
    }
}
