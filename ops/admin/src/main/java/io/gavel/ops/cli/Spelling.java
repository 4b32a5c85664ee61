package io.gavel.ops.cli;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Guesses which known word somebody meant to type. */
public final class Spelling
{
    // A word of up to this many letters may have one mistake, and a longer word two.
    private static final int SHORT_WORD = 5;
    private static final int PREFIX_MIN = 3;

    private Spelling()
    {
    }

    /** The known word that needs the fewest edits, in whatever case; nothing where none is near. */
    public static Optional<String> nearest(final String typed, final Stream<String> known)
    {
        final String word = plain(typed);
        final int editsMax = Math.min(word.length() - 1, word.length() <= SHORT_WORD ? 1 : 2);
        return known.filter(each -> !each.equals(typed))
            .filter(each -> isAbbreviation(word, plain(each)) || isWithin(editsMax, word, plain(each)))
            .min(Comparator.<String>comparingInt(each -> edits(word, plain(each))).thenComparing(each -> each));
    }

    /** "did you mean AAPL? " with its space, or nothing where no known word is near. */
    public static String question(final String typed, final Stream<String> known)
    {
        return nearest(typed, known).map(meant -> "did you mean " + meant + "? ").orElse("");
    }

    /** The error for a symbol that none of these assets has. */
    public static String noAsset(final String symbol, final Stream<String> known)
    {
        return "there is no asset " + symbol + ": " + question(symbol, known) + "./gavel asset list shows the assets";
    }

    // The dashes of an option say nothing about which one is meant.
    private static String plain(final String word)
    {
        return word.replaceFirst("^-+", "").toLowerCase(Locale.ROOT);
    }

    private static boolean isAbbreviation(final String typed, final String known)
    {
        return typed.length() >= PREFIX_MIN && known.startsWith(typed);
    }

    private static boolean isWithin(final int editsMax, final String a, final String b)
    {
        return Math.abs(a.length() - b.length()) <= editsMax && edits(a, b) <= editsMax;
    }

    /** The optimal string alignment distance: an edit adds, drops or changes a letter, or swaps two neighbours. */
    private static int edits(final String a, final String b)
    {
        final int[][] edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++)
        {
            for (int j = 0; j <= b.length(); j++)
            {
                if (i == 0 || j == 0)
                {
                    edits[i][j] = i + j;
                    continue;
                }
                final int changed = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(changed, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1))
                {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[a.length()][b.length()];
    }
}
