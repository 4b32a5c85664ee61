package io.gavel.gateway.http;

import io.gavel.format.Sha256;
import io.gavel.openapi.ApiPage;

import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The files of the market page, from the class path's folder {@code static}, and those of the API's page. A path names
 * a file by plain segments only: there is no way up, no hidden file and no directory listing.
 */
final class StaticFiles
{
    private static final ApiPage API_PAGE = new ApiPage("/docs/market-data", "/v1/openapi.json");
    private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9_][A-Za-z0-9._-]*)+");
    private static final Map<String, String> CONTENT_TYPES = Map.ofEntries(
        Map.entry("html", "text/html; charset=utf-8"),
        Map.entry("css", "text/css; charset=utf-8"),
        Map.entry("js", "text/javascript; charset=utf-8"),
        Map.entry("mjs", "text/javascript; charset=utf-8"),
        Map.entry("json", "application/json"),
        Map.entry("map", "application/json"),
        Map.entry("txt", "text/plain; charset=utf-8"),
        Map.entry("md", "text/plain; charset=utf-8"),
        Map.entry("svg", "image/svg+xml"),
        Map.entry("png", "image/png"),
        Map.entry("ico", "image/x-icon"),
        Map.entry("woff2", "font/woff2"));

    private final Map<String, StaticFile> files = new ConcurrentHashMap<>();

    /**
     * A file to send.
     *
     * @param etag of the bytes, quoted.
     */
    record StaticFile(byte[] bytes, String contentType, String etag, String cacheControl)
    {
    }

    /**
     * Finds a file.
     *
     * @param path decoded, from the URI; "/" is the page.
     * @return the file, or null where there is none of that name.
     */
    StaticFile find(final String path) throws IOException
    {
        final String name = "/".equals(path) ? "/index.html" : path;
        final StaticFile known = files.get(name);
        if (null != known)
        {
            return known;
        }
        if (API_PAGE.paths().contains(name))
        {
            return keep(name, API_PAGE.bytes(name), API_PAGE.contentType(name));
        }
        if (name.length() > 200 || !PATH.matcher(name).matches())
        {
            return null;
        }
        // A path without a known ending is no file of the page; a directory has none.
        final String contentType = CONTENT_TYPES.get(extension(name));
        return null == contentType ? null : load(name, contentType);
    }

    private StaticFile load(final String name, final String contentType) throws IOException
    {
        try (InputStream in = StaticFiles.class.getResourceAsStream("/static" + name))
        {
            return null == in ? null : keep(name, in.readAllBytes(), contentType);
        }
    }

    private StaticFile keep(final String name, final byte[] bytes, final String contentType)
    {
        final StaticFile file = new StaticFile(bytes, contentType, '"' + sha256(bytes) + '"',
            name.startsWith("/vendor/") ? "public, max-age=86400" : "no-cache");
        files.put(name, file);
        return file;
    }

    private static String extension(final String name)
    {
        final int dot = name.lastIndexOf('.');
        return dot > name.lastIndexOf('/') ? name.substring(dot + 1) : "";
    }

    static String sha256(final byte[] bytes)
    {
        return HexFormat.of().formatHex(Sha256.newDigest().digest(bytes), 0, 16);
    }
}
