secret: [GetCisScanReportResponse.url]
