--
-- PostgreSQL database dump
--

\restrict 60tNX16hQdSayUkPkCbQdc3RL3ZmGS6DRmgvMAdLFXpg0TMLaJl8mh9WgEl8Svx

-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

SET default_tablespace = '';

--
-- Name: candle; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.candle (
    instrument_id integer NOT NULL,
    seconds integer NOT NULL,
    "time" bigint NOT NULL,
    date integer NOT NULL,
    first_match_id bigint NOT NULL,
    open bigint NOT NULL,
    high bigint NOT NULL,
    low bigint NOT NULL,
    close bigint NOT NULL,
    volume bigint NOT NULL,
    notional_high bigint NOT NULL,
    notional_low bigint NOT NULL,
    trades bigint NOT NULL
)
PARTITION BY RANGE (seconds, "time");


SET default_table_access_method = heap;

--
-- Name: candle_20261224; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.candle_20261224 (
    instrument_id integer NOT NULL,
    seconds integer NOT NULL,
    "time" bigint NOT NULL,
    date integer NOT NULL,
    first_match_id bigint NOT NULL,
    open bigint NOT NULL,
    high bigint NOT NULL,
    low bigint NOT NULL,
    close bigint NOT NULL,
    volume bigint NOT NULL,
    notional_high bigint NOT NULL,
    notional_low bigint NOT NULL,
    trades bigint NOT NULL
);


--
-- Name: candle_day; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.candle_day (
    instrument_id integer NOT NULL,
    seconds integer NOT NULL,
    "time" bigint NOT NULL,
    date integer NOT NULL,
    first_match_id bigint NOT NULL,
    open bigint NOT NULL,
    high bigint NOT NULL,
    low bigint NOT NULL,
    close bigint NOT NULL,
    volume bigint NOT NULL,
    notional_high bigint NOT NULL,
    notional_low bigint NOT NULL,
    trades bigint NOT NULL
);


--
-- Name: corporate_action; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.corporate_action (
    begin_seq bigint NOT NULL,
    end_seq bigint NOT NULL,
    action_id bigint NOT NULL,
    type integer NOT NULL,
    new_shares integer NOT NULL,
    old_shares integer NOT NULL,
    cash_amount bigint NOT NULL,
    cash_decimals integer NOT NULL,
    cash_asset_id integer NOT NULL,
    asset text NOT NULL
);


--
-- Name: format_version; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.format_version (
    store text NOT NULL,
    version integer NOT NULL,
    steps integer NOT NULL
);


--
-- Name: reached; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reached (
    event_seq bigint NOT NULL,
    "position" bigint NOT NULL,
    time_ns bigint NOT NULL
);


--
-- Name: reached_epoch; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.reached_epoch (
    venue_id bigint NOT NULL,
    epoch integer NOT NULL
);


--
-- Name: trade; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade (
    instrument_id integer NOT NULL,
    match_id bigint NOT NULL,
    time_ns bigint NOT NULL,
    price_ticks bigint NOT NULL,
    lots bigint NOT NULL,
    aggressor integer NOT NULL,
    busted integer NOT NULL,
    corrected integer NOT NULL,
    date integer NOT NULL
)
PARTITION BY RANGE (time_ns);


--
-- Name: trade_20261224; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_20261224 (
    instrument_id integer NOT NULL,
    match_id bigint NOT NULL,
    time_ns bigint NOT NULL,
    price_ticks bigint NOT NULL,
    lots bigint NOT NULL,
    aggressor integer NOT NULL,
    busted integer NOT NULL,
    corrected integer NOT NULL,
    date integer NOT NULL
);


--
-- Name: trade_before; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_before (
    after_seq bigint NOT NULL,
    instrument_id integer NOT NULL,
    match_id bigint NOT NULL,
    price_ticks bigint NOT NULL,
    lots bigint NOT NULL,
    busted integer NOT NULL,
    corrected integer NOT NULL
);


--
-- Name: trade_kept; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_kept (
    is_new integer NOT NULL,
    complete_ns bigint NOT NULL,
    cut_date bigint NOT NULL
);


--
-- Name: trade_mark; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_mark (
    second bigint NOT NULL,
    event_seq bigint NOT NULL,
    "position" bigint NOT NULL,
    time_ns bigint NOT NULL,
    venue_id bigint NOT NULL,
    epoch integer NOT NULL,
    match_id bigint NOT NULL
);


--
-- Name: trade_split; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trade_split (
    instrument_id integer NOT NULL,
    event_seq bigint NOT NULL,
    match_id bigint NOT NULL,
    minute_time bigint NOT NULL,
    day_time bigint NOT NULL,
    day_trades bigint NOT NULL,
    new_shares integer NOT NULL,
    old_shares integer NOT NULL
);


--
-- Name: trading_day; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.trading_day (
    instrument_id integer NOT NULL,
    date integer NOT NULL,
    told integer NOT NULL,
    over integer NOT NULL,
    first_match_id bigint NOT NULL
);


--
-- Name: candle_20261224; Type: TABLE ATTACH; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle ATTACH PARTITION public.candle_20261224 FOR VALUES FROM (60, '1798070400') TO (60, '1798675200');


--
-- Name: candle_day; Type: TABLE ATTACH; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle ATTACH PARTITION public.candle_day FOR VALUES FROM (86400, MINVALUE) TO (86400, MAXVALUE);


--
-- Name: trade_20261224; Type: TABLE ATTACH; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade ATTACH PARTITION public.trade_20261224 FOR VALUES FROM ('1798070400000000000') TO ('1798675200000000000');


--
-- Data for Name: candle_20261224; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.candle_20261224 VALUES (1, 60, 1798440780, 20815, 1, 10000, 10000, 10000, 10000, 30, 0, 300000, 1);
INSERT INTO public.candle_20261224 VALUES (2, 60, 1798440840, 20815, 2, 600000, 600000, 600000, 600000, 250, 0, 150000000, 2);
INSERT INTO public.candle_20261224 VALUES (1, 60, 1798440840, 20815, 3, 10000, 10000, 10000, 10000, 30, 0, 300000, 1);
INSERT INTO public.candle_20261224 VALUES (3, 60, 1798440840, 20815, 5, 1950, 2000, 1950, 2000, 11, 0, 21650, 2);


--
-- Data for Name: candle_day; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.candle_day VALUES (1, 86400, 1798416000, 20815, 1, 10000, 10000, 10000, 10000, 60, 0, 600000, 2);
INSERT INTO public.candle_day VALUES (2, 86400, 1798416000, 20815, 2, 600000, 600000, 600000, 600000, 250, 0, 150000000, 2);
INSERT INTO public.candle_day VALUES (3, 86400, 1798416000, 20815, 5, 1950, 2000, 1950, 2000, 11, 0, 21650, 2);


--
-- Data for Name: corporate_action; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.corporate_action VALUES (153, 163, 1, 1, 3, 2, 13, 0, 1, 'ACME');
INSERT INTO public.corporate_action VALUES (166, 173, 2, 2, 1, 1, 25, 2, 1, 'ACME');


--
-- Data for Name: format_version; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.format_version VALUES ('history', 1, 5);


--
-- Data for Name: reached; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reached VALUES (187, 11200, 1798440903768959728);


--
-- Data for Name: reached_epoch; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.reached_epoch VALUES (1798440646947, 0);


--
-- Data for Name: trade_20261224; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_20261224 VALUES (1, 1, 1798440833437936878, 10000, 30, 1, 0, 0, 20815);
INSERT INTO public.trade_20261224 VALUES (2, 2, 1798440841436632121, 600000, 125, 1, 0, 0, 20815);
INSERT INTO public.trade_20261224 VALUES (1, 3, 1798440849589595770, 10000, 30, 1, 0, 0, 20815);
INSERT INTO public.trade_20261224 VALUES (2, 4, 1798440854261026150, 600000, 125, 1, 0, 0, 20815);
INSERT INTO public.trade_20261224 VALUES (3, 7, 1798440881550411790, 2000, 4, 1, 0, 0, 20815);
INSERT INTO public.trade_20261224 VALUES (3, 5, 1798440880733618657, 2000, 5, 1, 1, 0, 20815);
INSERT INTO public.trade_20261224 VALUES (3, 6, 1798440881132956259, 1950, 7, 1, 0, 1, 20815);


--
-- Data for Name: trade_before; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_before VALUES (0, 3, 5, 2000, 5, 0, 0);
INSERT INTO public.trade_before VALUES (0, 3, 6, 2000, 9, 0, 0);


--
-- Data for Name: trade_kept; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_kept VALUES (1, 0, 0);


--
-- Data for Name: trade_mark; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_mark VALUES (1798440895, 181, 10656, 1798440895656502548, 1798440646947, 0, 7);
INSERT INTO public.trade_mark VALUES (1798440903, 187, 11200, 1798440903768959728, 1798440646947, 0, 7);


--
-- Data for Name: trade_split; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trade_split VALUES (3, 157, 7, 1798440840, 1798416000, 2, 3, 2);


--
-- Data for Name: trading_day; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.trading_day VALUES (1, 20815, 0, 0, 1);
INSERT INTO public.trading_day VALUES (2, 20815, 0, 0, 2);
INSERT INTO public.trading_day VALUES (3, 20815, 0, 0, 5);


--
-- Name: candle candle_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle
    ADD CONSTRAINT candle_pkey PRIMARY KEY (instrument_id, seconds, "time", date);


--
-- Name: candle_20261224 candle_20261224_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle_20261224
    ADD CONSTRAINT candle_20261224_pkey PRIMARY KEY (instrument_id, seconds, "time", date);


--
-- Name: candle_day candle_day_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.candle_day
    ADD CONSTRAINT candle_day_pkey PRIMARY KEY (instrument_id, seconds, "time", date);


--
-- Name: corporate_action corporate_action_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.corporate_action
    ADD CONSTRAINT corporate_action_pkey PRIMARY KEY (begin_seq);


--
-- Name: format_version format_version_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.format_version
    ADD CONSTRAINT format_version_pkey PRIMARY KEY (store);


--
-- Name: trade trade_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade
    ADD CONSTRAINT trade_pkey PRIMARY KEY (instrument_id, match_id, time_ns);


--
-- Name: trade_20261224 trade_20261224_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade_20261224
    ADD CONSTRAINT trade_20261224_pkey PRIMARY KEY (instrument_id, match_id, time_ns);


--
-- Name: trade_before trade_before_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade_before
    ADD CONSTRAINT trade_before_pkey PRIMARY KEY (after_seq, instrument_id, match_id);


--
-- Name: trade_mark trade_mark_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade_mark
    ADD CONSTRAINT trade_mark_pkey PRIMARY KEY (second);


--
-- Name: trade_split trade_split_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trade_split
    ADD CONSTRAINT trade_split_pkey PRIMARY KEY (instrument_id, event_seq);


--
-- Name: trading_day trading_day_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.trading_day
    ADD CONSTRAINT trading_day_pkey PRIMARY KEY (instrument_id);


--
-- Name: trade_time; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX trade_time ON ONLY public.trade USING brin (time_ns);


--
-- Name: trade_20261224_time_ns_idx; Type: INDEX; Schema: public; Owner: -
--

CREATE INDEX trade_20261224_time_ns_idx ON public.trade_20261224 USING brin (time_ns);


--
-- Name: candle_20261224_pkey; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.candle_pkey ATTACH PARTITION public.candle_20261224_pkey;


--
-- Name: candle_day_pkey; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.candle_pkey ATTACH PARTITION public.candle_day_pkey;


--
-- Name: trade_20261224_pkey; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.trade_pkey ATTACH PARTITION public.trade_20261224_pkey;


--
-- Name: trade_20261224_time_ns_idx; Type: INDEX ATTACH; Schema: public; Owner: -
--

ALTER INDEX public.trade_time ATTACH PARTITION public.trade_20261224_time_ns_idx;


--
-- PostgreSQL database dump complete
--

\unrestrict 60tNX16hQdSayUkPkCbQdc3RL3ZmGS6DRmgvMAdLFXpg0TMLaJl8mh9WgEl8Svx

