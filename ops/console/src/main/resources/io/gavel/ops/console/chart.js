// Up to three lines over time, by the market page's library. The legend has their newest and highest values as text.
import {createChart, LineSeries} from './market/vendor/lightweight-charts/lightweight-charts.standalone.production.mjs';
import {element, patch} from './dom.js';

const COLOURS = ['--line-b', '--line-a', '--line-c'];
const charts = new Map();

/** A point is [epoch second, a value for each name]. One without values is a gap. */
export function draw(place, {names, decimals, points})
{
    const {chart, lines, legend} = charts.get(place) ?? create(place, names);
    const colour = name => getComputedStyle(place).getPropertyValue(name);
    const format = value =>
        value?.toLocaleString('en-US', {minimumFractionDigits: decimals, maximumFractionDigits: decimals}) ?? '–';
    chart.applyOptions({
        layout: {background: {color: colour('--surface')}, textColor: colour('--text-dim')},
        grid: {vertLines: {visible: false}, horzLines: {color: colour('--grid')}}});
    lines.forEach((line, index) =>
    {
        line.applyOptions({
            color: colour(COLOURS[index]), priceFormat: {type: 'custom', formatter: format, minMove: 10 ** -decimals}});
        // The library would draw a line across a gap.
        line.setData(points.map(([time, values], at) => values.length === 0 ? {time} :
            {time, value: values[index], color: points[at + 1]?.[1].length === 0 ? 'transparent' : undefined}));
    });
    chart.timeScale().fitContent();
    patch(legend, names.map((name, index) => element('div', {}, element('dt', {}, name),
        element('dd', {}, format(points.at(-1)?.[1][index]), element('small', {class: 'note'},
            ` peak ${format(Math.max(0, ...points.map(([, values]) => values[index] ?? 0)))}`)))));
}

function create(place, names)
{
    [...charts].filter(([old]) => !old.isConnected).forEach(([old, {chart}]) =>
    {
        chart.remove();
        charts.delete(old);
    });
    const legend = element('dl', {class: 'facts lines'});
    const plot = element('div', {class: 'plot'});
    place.append(legend, plot);
    const chart = createChart(plot, {
        autoSize: true, handleScroll: false, handleScale: false, layout: {fontSize: 11},
        localization: {locale: 'en-US'},
        rightPriceScale: {borderVisible: false, scaleMargins: {top: 0.08, bottom: 0.04}},
        timeScale: {
            borderVisible: false, timeVisible: true, minBarSpacing: 0.1, fixLeftEdge: true, fixRightEdge: true,
            lockVisibleTimeRangeOnResize: true}});
    const fromZero = fitted => ({priceRange: {minValue: 0, maxValue: fitted()?.priceRange?.maxValue || 1}});
    const lines = names.map(() => chart.addSeries(LineSeries,
        {lineWidth: 2, priceLineVisible: false, lastValueVisible: false, autoscaleInfoProvider: fromZero}));
    charts.set(place, {chart, lines, legend});
    return charts.get(place);
}
